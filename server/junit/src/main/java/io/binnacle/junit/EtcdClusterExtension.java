package io.binnacle.junit;

import io.binnacle.embedded.EtcdCluster;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs a cluster for tests, under the names of jetcd's extension. In a static field it runs one cluster for the class,
 * and in an instance field one for each test. Parameters of type {@link EtcdCluster} and fields marked
 * {@link InjectEtcd} receive it. Thread-safe.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final EtcdClusterExtension etcd = EtcdClusterExtension.builder().withNodes(3).build();
 * </pre>
 */
public final class EtcdClusterExtension implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {

    /** Closed with the class or test that stores it. JUnit looks for the second interface before 5.13. */
    @SuppressWarnings("deprecation")
    private record AtEnd(Runnable action) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            action.run();
        }
    }

    private final EtcdCluster.Builder settings;
    private final boolean resets;
    private final AtomicBoolean testRuns = new AtomicBoolean();
    private @Nullable EtcdCluster cluster; // guarded by this
    private int holders; // classes that inherit the field may run at the same time

    private EtcdClusterExtension(EtcdCluster.Builder settings, boolean resets) {
        this.settings = settings;
        this.resets = resets;
    }

    /** {@return a builder for one member that keeps its data in memory} */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * {@return the cluster, with its members and their faults}
     *
     * @throws IllegalStateException before JUnit has started it or after it has closed it
     */
    public synchronized EtcdCluster cluster() {
        if (cluster == null) {
            throw new IllegalStateException("the cluster runs only during tests: mark the field @RegisterExtension,"
                    + " and make it static to use it in @BeforeAll");
        }
        return cluster;
    }

    /** {@return the cluster's name} */
    public String clusterName() {
        return cluster().clusterName();
    }

    /** {@return the URLs that clients connect to, one per member} */
    public List<URI> clientEndpoints() {
        return cluster().clientEndpoints();
    }

    /** {@return the URLs on which members reach each other} */
    public List<URI> peerEndpoints() {
        return cluster().peerEndpoints();
    }

    /**
     * Stops all members, and starts them after a while with the same addresses and data.
     *
     * @param delay how long the cluster stays down
     * @param unit the unit of the delay
     */
    public void restart(long delay, TimeUnit unit) {
        try {
            cluster().restart(delay, unit);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the cluster was down", interrupted);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        hold(context);
        inject(context.getRequiredTestClass(), null);
        context.getTestInstance().ifPresent(instance -> inject(instance.getClass(), instance));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        prepare(context);
        for (Object instance : context.getRequiredTestInstances().getAllInstances()) {
            inject(instance.getClass(), instance);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == EtcdCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        hold(context); // a constructor may run before any callback
        return cluster();
    }

    void prepare(ExtensionContext test) {
        hold(test);
        if (!resets) return;
        if (!testRuns.compareAndSet(false, true)) {
            throw new ExtensionConfigurationException("cannot reset a cluster that another test is using;"
                    + " run the tests one at a time, or register the extension in an instance field");
        }
        atEnd(test, () -> testRuns.set(false));
        cluster().reset();
    }

    /** Sets the marked fields of the instance, or the static ones if there is none. */
    void inject(Class<?> type, @Nullable Object instance) {
        for (Field field : AnnotationSupport.findAnnotatedFields(type, InjectEtcd.class)) {
            if (field.getType() != EtcdCluster.class || Modifier.isFinal(field.getModifiers())) {
                throw new ExtensionConfigurationException("@InjectEtcd needs a non-final EtcdCluster, not " + field);
            }
            if (Modifier.isStatic(field.getModifiers()) != (instance == null)) continue;
            try {
                field.setAccessible(true);
                field.set(instance, cluster());
            } catch (IllegalAccessException refused) {
                throw new ExtensionConfigurationException("cannot set " + field, refused);
            }
        }
    }

    /** Keeps the cluster running until this class or test ends. */
    private synchronized void hold(ExtensionContext context) {
        if (cluster == null) cluster = settings.start();
        holders++;
        atEnd(context, this::release);
    }

    private synchronized void release() {
        if (--holders > 0) return;
        EtcdCluster unused = cluster();
        cluster = null;
        unused.close();
    }

    private void atEnd(ExtensionContext context, Runnable action) {
        context.getStore(ExtensionContext.Namespace.create(this)).put(new Object(), new AtEnd(action));
    }

    /** The settings of an extension. Not thread-safe. */
    public static final class Builder {
        private final List<Consumer<EtcdCluster.Builder>> steps = new ArrayList<>();
        private int nodes = 1;
        private boolean ssl;
        private boolean resets;

        private Builder() {}

        /**
         * Sets the number of members.
         *
         * @param nodes 1 to 15
         * @return this builder
         */
        public Builder withNodes(int nodes) {
            this.nodes = nodes;
            return this;
        }

        /**
         * Names the cluster.
         *
         * @param name used as {@code --initial-cluster-token}
         * @return this builder
         */
        public Builder withClusterName(String name) {
            return withCluster(cluster -> cluster.withClusterName(name));
        }

        /**
         * Serves clients over TLS. As with jetcd's extension, member {@code etcd0} uses the test resources
         * {@code ssl/cert/etcd0.pem} and {@code ssl/cert/etcd0-key.pem}. Without them it uses a generated
         * {@link EtcdCluster#certificate()}.
         *
         * @param ssl whether to use TLS
         * @return this builder
         */
        public Builder withSsl(boolean ssl) {
            this.ssl = ssl;
            return this;
        }

        /**
         * Sends etcd's log to SLF4J.
         *
         * @param debug whether to log
         * @return this builder
         */
        public Builder withDebug(boolean debug) {
            return withCluster(cluster -> cluster.withDebug(debug));
        }

        /**
         * Adds etcd flags for every member.
         *
         * @param args such as {@code --max-txn-ops=1024}
         * @return this builder
         */
        public Builder withAdditionalArgs(String... args) {
            return withCluster(cluster -> cluster.withAdditionalArgs(args));
        }

        /**
         * Adds a collection of etcd flags for every member.
         *
         * @param args the flags
         * @return this builder
         */
        public Builder withAdditionalArgs(Collection<String> args) {
            return withAdditionalArgs(args.toArray(String[]::new));
        }

        /**
         * Calls {@link EtcdCluster#reset()} before each test and its {@code @BeforeEach} methods. Off by default,
         * because tests written for jetcd's extension may share data.
         *
         * @param reset whether to reset
         * @return this builder
         */
        public Builder withResetBeforeEach(boolean reset) {
            this.resets = reset;
            return this;
        }

        /**
         * Applies any other setting, such as a data directory. {@link #withResetBeforeEach} deletes the keys and users
         * in that directory, including those it held before the tests.
         *
         * @param settings called with the cluster's builder
         * @return this builder
         */
        public Builder withCluster(Consumer<EtcdCluster.Builder> settings) {
            steps.add(settings);
            return this;
        }

        /**
         * Has no effect, because there is no container. Accepted for tests written for jetcd's extension.
         *
         * @param image ignored
         * @return this builder
         */
        public Builder withImage(String image) {
            return this;
        }

        /**
         * Has no effect, because there is no container. Accepted for tests written for jetcd's extension.
         *
         * @param prefix ignored
         * @return this builder
         */
        public Builder withPrefix(String prefix) {
            return this;
        }

        /**
         * Has no effect, because there is no container. Accepted for tests written for jetcd's extension.
         *
         * @param user ignored
         * @return this builder
         */
        public Builder withUser(String user) {
            return this;
        }

        /**
         * Has no effect, because there is no container. Accepted for tests written for jetcd's extension.
         *
         * @param mount ignored
         * @return this builder
         */
        public Builder withMountDirectory(boolean mount) {
            return this;
        }

        /** {@return the extension, for a field marked {@code @RegisterExtension}} */
        public EtcdClusterExtension build() {
            EtcdCluster.Builder cluster = EtcdCluster.builder().withNodes(nodes).withSsl(ssl);
            for (int index = 0; ssl && index < nodes; index++) {
                Path certificate = resource("ssl/cert/etcd" + index + ".pem");
                Path key = resource("ssl/cert/etcd" + index + "-key.pem");
                if (certificate != null && key != null) {
                    cluster.withMemberArgs(index, "--cert-file=" + certificate, "--key-file=" + key);
                }
            }
            for (Consumer<EtcdCluster.Builder> step : steps) step.accept(cluster);
            return new EtcdClusterExtension(cluster, resets);
        }

        private static @Nullable Path resource(String name) {
            URL url = Thread.currentThread().getContextClassLoader().getResource(name);
            if (url == null) return null;
            if (!url.getProtocol().equals("file")) {
                throw new ExtensionConfigurationException("a member cannot read " + url + "; make it a plain file");
            }
            return Path.of(URI.create(url.toString()));
        }
    }
}
