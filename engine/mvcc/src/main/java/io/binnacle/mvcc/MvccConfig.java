package io.binnacle.mvcc;

import io.binnacle.base.Check;
import java.util.function.Consumer;

/**
 * The store's configuration.
 *
 * @param compactionBatchRevisions the number of stored revisions a compaction scans before pausing
 *     ({@code --compaction-batch-limit})
 * @param compactionPauseNanos the pause after each batch ({@code --compaction-sleep-interval})
 * @param compacted called on the apply thread when each compaction finishes; must not block
 * @param limits limits on the work done between yields, and similar bounds
 */
public record MvccConfig(
        int compactionBatchRevisions,
        long compactionPauseNanos,
        StoreCounts counts,
        Consumer<CompactionEnd> compacted,
        StoreLimits limits) {

    /** etcd's defaults: 1000 revisions, 10 ms. */
    public static final MvccConfig DEFAULT = new MvccConfig(1000, 10_000_000);

    /** Uses fresh metrics and no compaction listener. */
    public MvccConfig(int compactionBatchRevisions, long compactionPauseNanos) {
        this(compactionBatchRevisions, compactionPauseNanos, new StoreCounts(), end -> {});
    }

    /** Uses the production limits. */
    public MvccConfig(
            int compactionBatchRevisions,
            long compactionPauseNanos,
            StoreCounts counts,
            Consumer<CompactionEnd> compacted) {
        this(compactionBatchRevisions, compactionPauseNanos, counts, compacted, StoreLimits.DEFAULT);
    }

    public MvccConfig with(StoreLimits others) {
        return new MvccConfig(compactionBatchRevisions, compactionPauseNanos, counts, compacted, others);
    }

    public MvccConfig {
        Check.that(compactionBatchRevisions > 0, "compaction batch size must be positive");
        Check.that(compactionPauseNanos >= 0, "compaction pause must not be negative");
    }
}
