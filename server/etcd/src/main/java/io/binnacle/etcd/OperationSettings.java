package io.binnacle.etcd;

import io.binnacle.base.command.GoNumbers.Malformed;
import io.binnacle.member.cluster.CompactionPolicy;
import io.binnacle.member.consensus.StartError;
import java.util.concurrent.TimeUnit;

/**
 * What a member does beside serving, and what it says of itself.
 *
 * @param autoCompactionMode {@code periodic} or {@code revision}
 * @param autoCompactionRetention as given: read when the member starts, as etcd does it
 * @param warningApplyNanos what takes longer to apply or to read is logged; 0 logs everything
 * @param warningUnaryNanos calls that take longer are logged
 * @param tracing whether and whereto spans are sent
 */
record OperationSettings(
        String autoCompactionMode,
        String autoCompactionRetention,
        long warningApplyNanos,
        long warningUnaryNanos,
        TracingFlags tracing) {

    private static final long WARNING_UNARY_DEFAULT = TimeUnit.MILLISECONDS.toNanos(300);

    /**
     * Reads the flags.
     *
     * @throws ConfigError for the first one that is wrong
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
                TracingFlags.of(flags));
    }

    /**
     * What history the member keeps.
     *
     * @throws StartError if the retention is neither a number nor a duration
     */
    CompactionPolicy autoCompaction() throws StartError {
        try {
            return CompactionPolicy.of(autoCompactionMode.equals("revision"), autoCompactionRetention);
        } catch (Malformed wrong) {
            throw new StartError("error parsing CompactionRetention: " + wrong.getMessage(), wrong);
        }
    }
}
