package io.binnacle.etcd.config;

import io.binnacle.base.text.GoNumbers.Malformed;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.replication.startup.StartError;
import java.util.concurrent.TimeUnit;

/**
 * Settings for a member's background maintenance and diagnostics.
 *
 * @param autoCompactionMode {@code periodic} or {@code revision}
 * @param autoCompactionRetention the raw value, parsed when the member starts, as in etcd
 * @param warningApplyNanos applies and reads slower than this are logged; 0 logs all of them
 * @param warningUnaryNanos calls slower than this are logged
 * @param tracing whether and where to export spans
 * @param keepCompilerPriority whether the process leaves the priority of the JVM's compiler alone
 */
public record OperationSettings(
        String autoCompactionMode,
        String autoCompactionRetention,
        long warningApplyNanos,
        long warningUnaryNanos,
        TracingFlags tracing,
        boolean keepCompilerPriority) {

    private static final long WARNING_UNARY_DEFAULT = TimeUnit.MILLISECONDS.toNanos(300);

    /**
     * Reads the flags.
     *
     * @throws ConfigError for the first invalid flag
     */
    static OperationSettings of(Flags flags) throws ConfigError {
        String mode = flags.text("auto-compaction-mode", "periodic");
        if (mode.isEmpty()) throw new ConfigError("undefined auto-compaction-mode");
        if (!mode.equals("periodic") && !mode.equals("revision")) {
            throw new ConfigError("unknown auto-compaction-mode \"" + mode + "\"");
        }
        long unary = flags.number("warning-unary-request-duration", WARNING_UNARY_DEFAULT);
        return new OperationSettings(
                mode,
                flags.text("auto-compaction-retention", "0"),
                flags.number("warning-apply-duration", TimeUnit.MILLISECONDS.toNanos(100)),
                unary == 0 ? WARNING_UNARY_DEFAULT : unary,
                TracingFlags.of(flags),
                // The property is the setting's first spelling.
                flags.bool("keep-compiler-priority", Boolean.getBoolean("binnacle.keepCompilerPriority")));
    }

    /**
     * The member's history retention policy.
     *
     * @throws StartError if the retention is neither a number nor a duration
     */
    public CompactionPolicy autoCompaction() throws StartError {
        try {
            return CompactionPolicy.of(autoCompactionMode.equals("revision"), autoCompactionRetention);
        } catch (Malformed wrong) {
            throw new StartError("error parsing CompactionRetention: " + wrong.getMessage(), wrong);
        }
    }
}
