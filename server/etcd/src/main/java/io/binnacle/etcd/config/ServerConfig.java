package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.FeatureGates;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.LogSettings;
import io.binnacle.member.state.actions.AutopilotSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The validated configuration of one member, one record per concern. A new flag needs its row in {@code EtcdFlags} or
 * {@code OwnFlags}, and a component in the record of its concern. Components are named after the flags, and durations
 * carry their unit.
 */
public record ServerConfig(
        String name,
        DirectoryFlags directories,
        StorageFlags storage,
        SnapshotFlags snapshots,
        RaftFlags raft,
        ClusterFlags cluster,
        DiscoveryFlags discovery,
        NetworkFlags network,
        TlsFlags peerTls,
        GrpcFlags grpc,
        HttpFlags http,
        TlsFlags clientTls,
        AuthSettings auth,
        FeatureGates gates,
        CheckFlags checks,
        OperationSettings ops,
        AutopilotSettings autopilot,
        AuditFlags audit,
        OneTimeSteps once) {

    private static final Logger LOG = LoggerFactory.getLogger(ServerConfig.class);

    /** A member's name if none is configured. */
    static final String NAME = "default";

    /**
     * Builds the configuration from flags or a file, with the same validation order and warnings as etcd.
     *
     * @throws ConfigError for the first error, with etcd's message
     */
    public static ServerConfig of(Flags flags) throws ConfigError {
        LogSettings log = LogFlags.settings(flags);
        String name = flags.text("name", NAME);
        HttpFlags http = HttpFlags.of(flags, log);
        NetworkFlags network = NetworkFlags.of(flags, http);
        DiscoveryFlags discovery = DiscoveryFlags.of(flags);
        ClusterFlags cluster = ClusterFlags.of(flags, name, network.advertisePeerUrls(), discovery);
        RaftFlags raft = RaftFlags.of(flags);
        if (network.advertiseClientUrls().isEmpty()) throw ConfigError.noClientUrls();
        OperationSettings ops = OperationSettings.of(flags);
        FeatureGates gates = gatesOf(flags);
        CheckFlags checks = CheckFlags.of(flags);
        warnOfName(name);
        TlsFlags clientTls = TlsFlags.client(flags);
        checks.checkCorruptInterval();
        return new ServerConfig(
                name,
                DirectoryFlags.of(flags, name),
                StorageFlags.of(flags),
                SnapshotFlags.of(flags),
                raft,
                cluster,
                discovery,
                network,
                TlsFlags.peer(flags),
                GrpcFlags.of(flags),
                http,
                clientTls,
                AuthSettings.of(flags),
                gates,
                checks,
                ops,
                AutopilotFlags.settings(flags),
                AuditFlags.of(flags),
                OneTimeSteps.of(flags));
    }

    /** The configuration with which the member is opened again inside its process. */
    public ServerConfig reopened() {
        return new ServerConfig(
                name,
                directories,
                storage,
                snapshots,
                raft,
                cluster,
                discovery,
                network,
                peerTls,
                grpc,
                http,
                clientTls,
                auth,
                gates,
                checks,
                ops,
                autopilot,
                audit,
                OneTimeSteps.NONE);
    }

    /** etcd checks the configuration once more when the server starts, and so warns twice. */
    public void warnAgain() {
        http.warnOfOnePort();
        warnOfCheckpoints(gates);
        warnOfName(name);
    }

    private static void warnOfCheckpoints(FeatureGates gates) {
        if (gates.isOn("LeaseCheckpoint") && !gates.isOn("LeaseCheckpointPersist")) {
            LOG.warn("Detected that checkpointing is enabled without persistence. "
                    + "Consider enabling feature gate LeaseCheckpointPersist");
        }
    }

    private static void warnOfName(String name) {
        if (!name.equals(NAME)) return;
        LOG.atWarn()
                .addKeyValue("name", name)
                .log("it isn't recommended to use default name, please set a value for --name. "
                        + "Note that etcd might run into issue when multiple members have the same default name");
    }

    private static FeatureGates gatesOf(Flags flags) throws ConfigError {
        FeatureGates gates = FeatureGates.of(flags.text("feature-gates", ""));
        warnOfCheckpoints(gates);
        if (gates.isOn("LeaseCheckpointPersist") && !gates.isOn("LeaseCheckpoint")) {
            throw new ConfigError(
                    "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint");
        }
        return gates;
    }
}
