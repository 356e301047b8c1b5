package io.binnacle.junit;

import io.binnacle.embedded.EtcdCluster;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs a cluster for tests, under the names of jetcd's extension. In a static field it runs one cluster for the class,
 * or with {@link Builder#withShared} for the whole run, and in an instance field one for each test. Parameters of type
 * {@link EtcdCluster} and fields marked {@link InjectEtcd} receive it. Thread-safe.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final EtcdClusterExtension etcd = EtcdClusterExtension.builder().withNodes(3).build();
 * </pre>
 */
public final class EtcdClusterExtension
        implements BeforeAllCallback, BeforeEachCallback, InvocationInterceptor, ParameterResolver {

    /** Closed with the class or test that stores it. JUnit looks for the second interface before 5.13. */
    @SuppressWarnings("deprecation")
    private record AtEnd(Runnable action) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            action.run();
        }
    }

    private static final long TURN_MINUTES_MAX = 10;

    private final EtcdCluster.Builder settings;
    private final boolean resets;
    private final boolean shared;
    /** Held by the test for which the cluster was reset. */
    private final Semaphore turn = new Semaphore(1, true);

    private @Nullable EtcdCluster cluster; // guarded by this
    private int holders; // classes that inherit the field may run at the same time

    private EtcdClusterExtension(EtcdCluster.Builder settings, boolean resets, boolean shared) {
        this.settings = settings;
        this.resets = resets;
        this.shared = shared;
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

    /** An instance for the whole class is made before {@link #beforeAll}, and Spring starts its context with it. */
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor, ExtensionContext context)
            throws Throwable {
        if (context.getTestInstanceLifecycle().equals(Optional.of(TestInstance.Lifecycle.PER_CLASS))) {
            hold(context);
            inject(context.getRequiredTestClass(), null);
        }
        return invocation.proceed();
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
        try {
            takeTurn(test);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while another test used the cluster", interrupted);
        }
    }

    private void takeTurn(ExtensionContext test) throws InterruptedException {
        hold(test);
        if (!resets) return;
        if (!turn.tryAcquire(TURN_MINUTES_MAX, TimeUnit.MINUTES)) {
            throw new ExtensionConfigurationException(
                    "cannot reset a cluster that other tests have used for " + TURN_MINUTES_MAX
                            + " minutes; run the tests one at a time, or register the extension in an instance field");
        }
        test.getStore(Namespace.create(this)).put(turn, new AtEnd(turn::release));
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

    /** Keeps the cluster running until this class or test ends, or if it is shared, the run. */
    private synchronized void hold(ExtensionContext context) {
        ExtensionContext.Store store = store(context, Namespace.create(this), shared);
        if (store.get(this) != null) return;
        if (cluster == null) cluster = settings.start();
        holders++;
        store.put(this, new AtEnd(this::release));
    }

    private synchronized void release() {
        if (--holders > 0) return;
        EtcdCluster unused = cluster();
        cluster = null;
        unused.close();
    }

    /** A build tool with several forks hands JUnit one class at a time. Only the session's store outlasts those. */
    static ExtensionContext.Store store(ExtensionContext context, Namespace namespace, boolean wholeRun) {
        if (!wholeRun) return context.getStore(namespace);
        try {
            return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, namespace);
        } catch (NoClassDefFoundError olderThanJunit513) {
            return context.getRoot().getStore(namespace);
        }
    }

    /** The settings of an extension. Not thread-safe. */
    public static final class Builder {
        private final List<Consumer<EtcdCluster.Builder>> steps = new ArrayList<>();
        private int nodes = 1;
        private boolean ssl;
        private boolean resets;
        private boolean shared;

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
         * because tests written for jetcd's extension may share data. Tests that run in parallel then take turns.
         *
         * @param reset whether to reset
         * @return this builder
         */
        public Builder withResetBeforeEach(boolean reset) {
            this.resets = reset;
            return this;
        }

        /**
         * Keeps the cluster until all tests have run. Use it in a static field of a base class, and whenever a client
         * outlives a test class, as those in Spring's cached contexts do.
         *
         * @param shared whether all classes that use this extension get the same cluster
         * @return this builder
         */
        public Builder withShared(boolean shared) {
            this.shared = shared;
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
            return new EtcdClusterExtension(cluster, resets, shared);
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
