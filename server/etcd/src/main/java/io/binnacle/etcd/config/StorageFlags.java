package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.Flags;
import java.util.concurrent.TimeUnit;

/**
 * The database's quota and the pace of its commits and compactions.
 *
 * @param quotaBackendBytes as given: 0 for the default of 2 GiB, negative for no limit
 * @param backendBatchLimit writes per commit; 0 or less for no limit
 */
public record StorageFlags(
        long quotaBackendBytes,
        long backendBatchIntervalNanos,
        long backendBatchLimit,
        int compactionBatchLimit,
        long compactionSleepNanos,
        boolean unsafeNoFsync) {

    /** The quota if none is configured. */
    public static final long QUOTA_DEFAULT_BYTES = 2L << 30;

    static StorageFlags of(Flags flags) {
        return new StorageFlags(
                flags.number("quota-backend-bytes", 0),
                flags.positive("backend-batch-interval", TimeUnit.MILLISECONDS.toNanos(100)),
                flags.number("backend-batch-limit", 0),
                Math.clamp(flags.positive("compaction-batch-limit", 1_000), 1, Integer.MAX_VALUE),
                flags.positive("compaction-sleep-interval", TimeUnit.MILLISECONDS.toNanos(10)),
                flags.bool("unsafe-no-fsync", false));
    }

    /** The effective quota; negative for no limit. */
    public long quotaBytes() {
        return quotaBackendBytes == 0 ? QUOTA_DEFAULT_BYTES : quotaBackendBytes;
    }
}
