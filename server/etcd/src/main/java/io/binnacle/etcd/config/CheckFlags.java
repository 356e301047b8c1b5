package io.binnacle.etcd.config;

import io.binnacle.base.text.GoDuration;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import java.util.concurrent.TimeUnit;

/**
 * How often a member compares its data and version with the rest of the cluster.
 *
 * @param corruptCheckNanos interval between hash checks of all keys, 0 to disable
 * @param compactHashCheckNanos interval between compaction hash checks
 * @param downgradeCheckNanos as given; 0 or less to disable
 */
public record CheckFlags(long corruptCheckNanos, long compactHashCheckNanos, long downgradeCheckNanos) {

    static CheckFlags of(Flags flags) throws ConfigError {
        long hashCheck = flags.number("compact-hash-check-time", TimeUnit.MINUTES.toNanos(1));
        if (hashCheck <= 0) {
            throw new ConfigError("--compact-hash-check-time must be >0 (set to " + GoDuration.format(hashCheck) + ")");
        }
        return new CheckFlags(
                flags.number("corrupt-check-time", 0),
                hashCheck,
                flags.number("downgrade-check-time", TimeUnit.SECONDS.toNanos(5)));
    }

    /** etcd panics on a negative interval only once it serves, so call this after all other checks. */
    void checkCorruptInterval() throws ConfigError {
        if (corruptCheckNanos < 0) {
            throw new ConfigError(
                    "--corrupt-check-time must not be negative (set to " + GoDuration.format(corruptCheckNanos) + ")");
        }
    }
}
