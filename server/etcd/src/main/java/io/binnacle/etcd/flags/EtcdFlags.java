package io.binnacle.etcd.flags;

import io.binnacle.etcd.flags.Flags.Definition;
import io.binnacle.etcd.flags.Flags.Support;
import java.util.LinkedHashMap;
import java.util.Map;

/** Every server flag of etcd 3.5, 3.6 and 3.7, with its type and how this release handles it. */
public final class EtcdFlags {

    private static final Map<String, Definition> ALL = new LinkedHashMap<>();

    static {
        obeyed(
                FlagValue.TEXT,
                "name",
                "data-dir",
                "wal-dir",
                "initial-cluster",
                "initial-cluster-token",
                "logger",
                "log-level",
                "log-format",
                "metrics",
                "auth-token",
                "auto-compaction-retention",
                "auto-compaction-mode",
                "cert-file",
                "key-file",
                "client-cert-file",
                "client-key-file",
                "client-crl-file",
                "trusted-ca-file",
                "peer-cert-file",
                "peer-key-file",
                "peer-client-cert-file",
                "peer-client-key-file",
                "peer-trusted-ca-file",
                "peer-crl-file",
                "tls-min-version",
                "tls-max-version",
                "config-file",
                "log-rotation-config-json",
                "discovery-srv",
                "discovery-srv-name");
        obeyed(FlagValue.TEXTS, "log-outputs", "host-whitelist");
        obeyed(
                FlagValue.WORDS,
                "client-cert-allowed-hostname",
                "peer-cert-allowed-cn",
                "peer-cert-allowed-hostname",
                "cipher-suites");
        obeyed(FlagValue.ORIGINS, "cors");
        obeyed(
                FlagValue.UINT,
                "snapshot-count",
                "heartbeat-interval",
                "election-timeout",
                "max-snapshots",
                "max-wals",
                "max-txn-ops",
                "max-request-bytes",
                "snapshot-catchup-entries",
                "bcrypt-cost",
                "auth-token-ttl",
                "self-signed-cert-validity",
                "bootstrap-defrag-threshold-megabytes");
        obeyed(FlagValue.UINT32, "max-concurrent-streams");
        obeyed(FlagValue.INT, "quota-backend-bytes", "compaction-batch-limit", "max-learners");
        obeyed(
                FlagValue.DURATION,
                "backend-batch-interval",
                "grpc-keepalive-min-time",
                "grpc-keepalive-interval",
                "grpc-keepalive-timeout",
                "compaction-sleep-interval",
                "watch-progress-notify-interval",
                "downgrade-check-time",
                "compact-hash-check-time",
                "corrupt-check-time",
                "warning-apply-duration",
                "warning-unary-request-duration");
        obeyed(
                FlagValue.BOOL,
                "initial-election-tick-advance",
                "pre-vote",
                "strict-reconfig-check",
                "version",
                "force-new-cluster",
                "client-cert-auth",
                "auto-tls",
                "peer-client-cert-auth",
                "peer-auto-tls",
                "peer-skip-client-san-verification",
                "enable-log-rotation",
                "enable-grpc-gateway",
                "enable-pprof");
        obeyed(
                FlagValue.URLS,
                "listen-peer-urls",
                "listen-client-urls",
                "initial-advertise-peer-urls",
                "advertise-client-urls",
                "listen-metrics-urls",
                "listen-client-http-urls");
        obeyed(FlagValue.GATES, "feature-gates");
        obeyed(FlagValue.CLUSTER_STATE, "initial-cluster-state");

        harmless(FlagValue.TEXT, "backend-bbolt-freelist-type");
        obeyed(FlagValue.V2_STAGES, "v2-deprecation"); // parsed, then ignored with a warning, as in etcd
        obeyed(FlagValue.FALLBACK, "discovery-fallback");
        obeyed(FlagValue.DURATION, "raft-read-timeout", "raft-write-timeout");
        obeyed(FlagValue.BOOL, "unsafe-no-fsync", "socket-reuse-port", "socket-reuse-address");
        obeyed(FlagValue.INT, "backend-batch-limit");
        harmless(FlagValue.BOOL, "memory-mlock");
        harmless(
                FlagValue.IGNORED,
                "cluster-active-size",
                "cluster-remove-delay",
                "cluster-sync-interval",
                "config",
                "force",
                "max-result-buffer",
                "max-retry-attempts",
                "peer-heartbeat-interval",
                "peer-election-timeout",
                "retry-interval",
                "snapshot",
                "v",
                "vv",
                "test.coverprofile",
                "test.outputdir");

        obeyed(
                FlagValue.TEXT,
                "discovery-token",
                "discovery-cert",
                "discovery-key",
                "discovery-cacert",
                "discovery-user",
                "discovery-password");
        obeyed(FlagValue.TEXTS, "discovery-endpoints");
        obeyed(
                FlagValue.DURATION,
                "discovery-dial-timeout",
                "discovery-request-timeout",
                "discovery-keepalive-time",
                "discovery-keepalive-timeout");
        obeyed(FlagValue.BOOL, "discovery-insecure-transport", "discovery-insecure-skip-tls-verify");
        obeyed(
                FlagValue.TEXT,
                "distributed-tracing-address",
                "distributed-tracing-service-name",
                "distributed-tracing-instance-id");
        obeyed(FlagValue.BOOL, "enable-distributed-tracing");
        obeyed(FlagValue.INT, "distributed-tracing-sampling-rate");
        OldFlags.define(ALL);
        for (OwnFlags.Setting own : OwnFlags.MEMBER) ALL.put(own.name(), own.definition());
    }

    private EtcdFlags() {}

    /** All flags, with those of {@link OwnFlags}, keyed by name. */
    public static Map<String, Definition> all() {
        return ALL;
    }

    private static void obeyed(FlagValue type, String... names) {
        add(type, Support.OBEYED, names);
    }

    private static void harmless(FlagValue type, String... names) {
        add(type, Support.HARMLESS, names);
    }

    private static void add(FlagValue type, Support support, String... names) {
        for (String name : names) ALL.put(name, new Definition(name, type, support));
    }
}
