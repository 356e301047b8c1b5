package io.binnacle.embedded;

import io.binnacle.embedded.Control.Operation;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One or more etcd-compatible members in this JVM, or on Java 17 to 20 in a child JVM of a newer JDK. Any etcd client
 * can connect to them. Thread-safe.
 *
 * <pre>{@code
 * try (EtcdCluster etcd = EtcdCluster.builder().start()) {
 *     Client client = Client.builder().endpoints(etcd.clientEndpoints()).build();
 * }
 * }</pre>
 *
 * <p>A method that waits for members throws {@link IllegalStateException} after two minutes, or if its thread is
 * interrupted.
 */
public final class EtcdCluster implements AutoCloseable {

    private final String name;
    private final Control control;
    private final List<EtcdMember> members;

    private EtcdCluster(String name, int nodes, Control control) {
        this.name = name;
        this.control = control;
        this.members = IntStream.range(0, nodes)
                .mapToObj(index -> new EtcdMember(control, index))
                .toList();
    }

    /** {@return a builder for one silent member that keeps its data in memory and listens on a free loopback port} */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the cluster's name} */
    public String clusterName() {
        return name;
    }

    /** {@return the URLs that clients connect to, one per member} */
    public List<URI> clientEndpoints() {
        return members().stream().map(EtcdMember::clientEndpoint).toList();
    }

    /** {@return the URLs on which members reach each other} */
    public List<URI> peerEndpoints() {
        return members().stream().map(EtcdMember::peerEndpoint).toList();
    }

    /**
     * {@return the generated certificate that clients must trust, as a PEM file that exists until the cluster is
     * closed}
     *
     * @throws IllegalStateException without {@link Builder#withSsl}
     */
    public Path certificate() {
        Path file = control.certificate();
        if (file == null) throw new IllegalStateException("there is no certificate without withSsl(true)");
        return file;
    }

    /** {@return all members, running or not, always in the same order} */
    public List<EtcdMember> members() {
        return members;
    }

    /**
     * Waits until the members that are not stopped, paused or cut off have a leader among them.
     *
     * @return that leader
     * @throws IllegalStateException if they are no majority
     */
    public EtcdMember leader() {
        return members.get(Integer.parseInt(perform(Operation.LEADER)));
    }

    /** Starts the members that are not running, and waits until those that can reach a majority serve clients. */
    public void start() {
        perform(Operation.START_ALL);
    }

    /** Shuts all members down cleanly. They keep their addresses and data for the next {@link #start()}. */
    public void stop() {
        perform(Operation.STOP_ALL);
    }

    /** Stops all members, then starts them. */
    public void restart() {
        stop();
        start();
    }

    /**
     * Stops all members, and starts them after a while.
     *
     * @param delay how long the cluster stays down
     * @param unit the unit of the delay
     * @throws InterruptedException if interrupted while the cluster is down
     */
    public void restart(long delay, TimeUnit unit) throws InterruptedException {
        stop();
        unit.sleep(delay);
        start();
    }

    /** Ends all faults, starts the members that are not running, and waits for a leader. */
    public void heal() {
        perform(Operation.HEAL);
    }

    /**
     * Heals the cluster, turns authentication off, and deletes all keys with their history, leases, users, roles and
     * alarms. Clients stay connected, and revisions go on counting. If members were added or removed, a cluster in
     * memory is founded again on the same addresses instead.
     *
     * @throws IllegalStateException if members were added to or removed from a cluster on disk
     */
    public void reset() {
        perform(Operation.RESET);
    }

    /** Stops all members for good and frees their ports and temporary files. A data directory is kept. */
    @Override
    public void close() {
        perform(Operation.CLOSE);
    }

    private String perform(Operation operation) {
        return control.perform(operation, 0, Duration.ZERO);
    }

    /** The settings of a cluster. Can start any number of them. Not thread-safe. */
    public static final class Builder {
        private static final int NODES_MAX = 15;

        private final List<String> flags = new ArrayList<>();
        private final Map<Integer, List<String>> memberFlags = new HashMap<>();
        private String name = "etcd-cluster";
        private int nodes = 1;
        private @Nullable Path directory;
        private boolean ssl;
        private boolean debug;

        private Builder() {}

        /**
         * Sets the number of members.
         *
         * @param nodes 1 to 15
         * @return this builder
         */
        public Builder withNodes(int nodes) {
            if (nodes < 1 || nodes > NODES_MAX) {
                throw new IllegalArgumentException("a cluster has 1 to " + NODES_MAX + " members, not " + nodes);
            }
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
            this.name = Objects.requireNonNull(name, "name");
            return this;
        }

        /**
         * Keeps the data on disk, where a later cluster of the same size finds it again.
         *
         * @param directory gets an etcd data directory for each member: {@code etcd0}, {@code etcd1} and so on
         * @return this builder
         */
        public Builder withDataDirectory(Path directory) {
            this.directory = directory.toAbsolutePath().normalize();
            return this;
        }

        /**
         * Serves clients over TLS, with a generated {@link EtcdCluster#certificate()} unless {@code --cert-file} and
         * {@code --key-file} are given.
         *
         * @param ssl whether to use TLS
         * @return this builder
         */
        public Builder withSsl(boolean ssl) {
            this.ssl = ssl;
            return this;
        }

        /**
         * Sends etcd's log to SLF4J, or without it to {@link System.Logger}, under {@code io.binnacle.embedded}.
         * Loggers are shared, so other clusters in this JVM log too until this one is closed.
         *
         * @param debug whether to log; the levels are up to your logging configuration
         * @return this builder
         */
        public Builder withDebug(boolean debug) {
            this.debug = debug;
            return this;
        }

        /**
         * Adds etcd flags for every member. They override this builder's settings. Port 0 in a client or peer listen
         * URL stands for a free port.
         *
         * @param args such as {@code --max-txn-ops=1024}
         * @return this builder
         */
        public Builder withAdditionalArgs(String... args) {
            flags.addAll(List.of(args));
            return this;
        }

        /**
         * Adds etcd flags for one member. They override those for every member.
         *
         * @param index the member's position, from 0
         * @param args such as {@code --name=east}
         * @return this builder
         */
        public Builder withMemberArgs(int index, String... args) {
            memberFlags.computeIfAbsent(index, unused -> new ArrayList<>()).addAll(List.of(args));
            return this;
        }

        /**
         * Starts a cluster and waits until it serves clients. A failed start leaves no threads, ports or new
         * directories behind, except for the data of members that may have voted in an existing cluster.
         *
         * @return the cluster, which the caller must close
         * @throws IllegalArgumentException if a flag is invalid
         * @throws IllegalStateException if a port, directory or TLS file is unusable, or there is no JDK 21 or newer
         */
        public EtcdCluster start() {
            ClusterSpec spec = new ClusterSpec(name, debug, ssl, directory, flagsByMember());
            Control control = Jdks.isChildNeeded() ? ChildCluster.start(spec) : LocalCluster.start(spec);
            return new EtcdCluster(name, nodes, control);
        }

        private List<List<String>> flagsByMember() {
            List<List<String>> lines = new ArrayList<>();
            while (lines.size() < nodes) lines.add(new ArrayList<>(flags));
            memberFlags.forEach((index, own) -> {
                if (index < 0 || index >= nodes) {
                    throw new IllegalArgumentException(
                            "withMemberArgs: the index must be 0 to " + (nodes - 1) + ", not " + index);
                }
                lines.get(index).addAll(own);
            });
            return lines;
        }
    }
}
