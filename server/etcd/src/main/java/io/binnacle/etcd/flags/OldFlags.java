package io.binnacle.etcd.flags;

import io.binnacle.etcd.flags.Flags.Definition;
import io.binnacle.etcd.flags.Flags.Support;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Flags from etcd 3.5 and 3.6 that etcd 3.7 dropped but that still appear in manifests written for those releases. Most
 * just lost the {@code experimental} prefix or became feature gates; their values are applied to the current flags.
 */
final class OldFlags {

    private static final String PREFIX = "experimental-";
    private static final String FEATURE_GATES = "feature-gates";
    private static final List<String> RENAMED = List.of(
            "bootstrap-defrag-threshold-megabytes",
            "compact-hash-check-time",
            "compaction-batch-limit",
            "compaction-sleep-interval",
            "corrupt-check-time",
            "distributed-tracing-address",
            "distributed-tracing-instance-id",
            "distributed-tracing-sampling-rate",
            "distributed-tracing-service-name",
            "downgrade-check-time",
            "enable-distributed-tracing",
            "memory-mlock",
            "peer-skip-client-san-verification",
            "snapshot-catchup-entries",
            "warning-apply-duration",
            "warning-unary-request-duration",
            "watch-progress-notify-interval");
    private static final Map<String, String> GATES = Map.of(
            "compact-hash-check-enabled",
            "CompactHashCheck",
            "enable-lease-checkpoint",
            "LeaseCheckpoint",
            "enable-lease-checkpoint-persist",
            "LeaseCheckpointPersist",
            "initial-corrupt-check",
            "InitialCorruptCheck",
            "stop-grpc-service-on-defrag",
            "StopGRPCServiceOnDefrag",
            "txn-mode-write-with-shared-buffer",
            "TxnModeWriteWithSharedBuffer");

    private OldFlags() {}

    /** Adds the old flags to the current definitions. */
    static void define(Map<String, Definition> flags) {
        for (String name : RENAMED) {
            Definition now = flags.get(name);
            if (now == null) throw new IllegalStateException("renamed flag is not defined: " + name);
            flags.put(PREFIX + name, new Definition(PREFIX + name, now.type(), Support.RENAMED));
        }
        for (String name : GATES.keySet()) {
            flags.put(PREFIX + name, new Definition(PREFIX + name, FlagValue.BOOL, Support.RENAMED));
        }
        // v2 API flags, which a member can safely ignore. A proxy is not a member, so proxy mode is rejected below;
        // --discovery is rejected as an unknown flag.
        define(flags, FlagValue.BOOL, "enable-v2");
        define(flags, FlagValue.TEXT, "experimental-enable-v2v3", "proxy");
        define(
                flags,
                FlagValue.UINT,
                "proxy-failure-wait",
                "proxy-refresh-interval",
                "proxy-dial-timeout",
                "proxy-write-timeout",
                "proxy-read-timeout");
    }

    private static void define(Map<String, Definition> flags, FlagValue type, String... names) {
        Arrays.stream(names).forEach(name -> flags.put(name, new Definition(name, type, Support.HARMLESS)));
    }

    /**
     * Moves values from old flag names to the current flags.
     *
     * @param onOldName receives each old name and its replacement
     * @throws ConfigError if both the old and the current flag are set, or a setting requires the v2 API
     */
    static void take(Map<String, Object> values, BiConsumer<String, String> onOldName) throws ConfigError {
        for (String old : List.copyOf(values.keySet())) {
            String name = old.startsWith(PREFIX) ? old.substring(PREFIX.length()) : "";
            String gate = GATES.get(name);
            if (gate != null) {
                String word = gate + "=" + values.remove(old);
                String gates = values.get(FEATURE_GATES) instanceof String given ? given : "";
                if (Arrays.stream(gates.split(",", -1))
                        .anyMatch(each -> each.strip().startsWith(gate + "="))) {
                    throw new ConfigError("cannot set --" + old + " and the feature gate " + gate
                            + " at the same time, please use --feature-gates only");
                }
                values.put(FEATURE_GATES, gates.isEmpty() ? word : gates + "," + word);
                onOldName.accept(old, "--feature-gates=" + word);
            } else if (RENAMED.contains(name)) {
                if (values.containsKey(name)) {
                    throw new ConfigError("cannot set --" + old + " and --" + name + " at the same time, please use --"
                            + name + " only");
                }
                values.put(name, values.remove(old));
                onOldName.accept(old, "--" + name);
            }
        }
        if (!List.of("", "off").contains(values.getOrDefault("proxy", ""))) {
            throw new ConfigError("--proxy=" + values.get("proxy")
                    + ": the v2 proxy is not supported; use etcd grpc-proxy or etcd gateway");
        }
    }
}
