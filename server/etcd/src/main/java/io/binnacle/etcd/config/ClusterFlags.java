package io.binnacle.etcd.config;

import io.binnacle.base.MemberIds;
import io.binnacle.base.text.GoQuote;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.config.Pod;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a member finds its first cluster, and which membership changes it allows.
 *
 * @param initialCluster names and peer URLs as given; empty if discovery is used
 * @param pod null outside a StatefulSet
 */
public record ClusterFlags(
        String initialCluster,
        String initialClusterState,
        String initialClusterToken,
        boolean strictReconfigCheck,
        boolean enableV2,
        int learnersMax,
        @Nullable Pod pod,
        boolean standby) {

    /** The initial cluster when neither it nor a name is configured. */
    private static final String INITIAL_CLUSTER_DEFAULT = ServerConfig.NAME + "=" + NetworkFlags.PEER_URL;

    static ClusterFlags of(Flags flags, String name, List<String> peerUrls, DiscoveryFlags discovery)
            throws ConfigError {
        String cluster = cluster(flags, discovery);
        checkBootstrap(flags, cluster, discovery);
        if (!name.equals(ServerConfig.NAME) && cluster.equals(INITIAL_CLUSTER_DEFAULT)) {
            cluster = MemberSetup.Cluster.text(Map.of(name.isEmpty() ? ServerConfig.NAME : name, peerUrls));
        }
        return new ClusterFlags(
                cluster,
                flags.text("initial-cluster-state", "new"),
                flags.text("initial-cluster-token", MemberIds.DEFAULT_TOKEN),
                flags.bool("strict-reconfig-check", true),
                flags.bool("enable-v2", false),
                flags.integer("max-learners", 1),
                PodFlags.pod(flags, name, peerUrls),
                standby(flags));
    }

    private static boolean standby(Flags flags) throws ConfigError {
        String role = flags.text("role", "member");
        if (role.equals("member")) return false;
        if (!role.equals("standby"))
            throw new ConfigError("--role must be member or standby (set to " + GoQuote.quote(role) + ")");
        if (PodFlags.given(flags))
            throw new ConfigError("every pod of --statefulset votes: run the standby outside it");
        return true;
    }

    /** The configured initial cluster; empty if discovery is enabled and the setting was left at its default. */
    private static String cluster(Flags flags, DiscoveryFlags discovery) {
        String cluster = flags.text("initial-cluster", INITIAL_CLUSTER_DEFAULT);
        boolean discovers = discovery.byRecords() || discovery.byService();
        if (flags.ofFile()) return discovers && cluster.equals(INITIAL_CLUSTER_DEFAULT) ? "" : cluster;
        return (discovers || !discovery.srvName().isEmpty()) && !flags.isSet("initial-cluster") ? "" : cluster;
    }

    private static void checkBootstrap(Flags flags, String cluster, DiscoveryFlags discovery) throws ConfigError {
        String state = flags.text("initial-cluster-state", "new");
        if (!state.equals("new") && !state.equals("existing")) {
            throw new ConfigError("unexpected clusterState \"" + state + "\"");
        }
        int ways = (cluster.isEmpty() ? 0 : 1) + (discovery.byRecords() ? 1 : 0) + (discovery.byService() ? 1 : 0);
        if (ways > 1) {
            throw new ConfigError("multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\", "
                    + "\"discovery-endpoints\" or \"discovery-srv\"");
        }
        discovery.check();
    }
}
