package io.binnacle.mvcc;

import io.binnacle.base.Check;
import java.util.function.Consumer;

/**
 * Settings of the store.
 *
 * @param compactionBatchRevisions stored revisions that a compaction looks at before it pauses
 *     ({@code --compaction-batch-limit})
 * @param compactionPauseNanos the pause after each batch ({@code --compaction-sleep-interval})
 * @param counts where the store counts what it does
 * @param compacted told of the end of each compaction, on the apply thread; must not block
 * @param answerBytesMax the longest answer of a write that is held as a whole, and the memory of all reads that sort
 * @param limits bounds of the work between two turns of others, and the like
 */
public record MvccConfig(
        int compactionBatchRevisions,
        long compactionPauseNanos,
        StoreCounts counts,
        Consumer<CompactionEnd> compacted,
        long answerBytesMax,
        StoreLimits limits) {

    /** What a message can hold, with some room for what stands around the answer. */
    private static final long MESSAGE_BYTES_MAX = Integer.MAX_VALUE - (1 << 16);
    /** An answer is copied once or twice on its way out, and others want memory too. */
    private static final int HEAP_PART = 8;

    /** What etcd does without flags: 1000 revisions, 10 ms. */
    public static final MvccConfig DEFAULT = new MvccConfig(1000, 10_000_000);

    /** With counts of its own, and nobody who is told of compactions. */
    public MvccConfig(int compactionBatchRevisions, long compactionPauseNanos) {
        this(compactionBatchRevisions, compactionPauseNanos, new StoreCounts(), end -> {});
    }

    /** With an eighth of the heap for answers. */
    public MvccConfig(
            int compactionBatchRevisions,
            long compactionPauseNanos,
            StoreCounts counts,
            Consumer<CompactionEnd> compacted) {
        this(
                compactionBatchRevisions,
                compactionPauseNanos,
                counts,
                compacted,
                Math.min(MESSAGE_BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_PART));
    }

    /** With the limits of production. */
    public MvccConfig(
            int compactionBatchRevisions,
            long compactionPauseNanos,
            StoreCounts counts,
            Consumer<CompactionEnd> compacted,
            long answerBytesMax) {
        this(compactionBatchRevisions, compactionPauseNanos, counts, compacted, answerBytesMax, StoreLimits.DEFAULT);
    }

    /** The same with other limits. */
    public MvccConfig with(StoreLimits others) {
        return new MvccConfig(
                compactionBatchRevisions, compactionPauseNanos, counts, compacted, answerBytesMax, others);
    }

    /** Checks the bounds. */
    public MvccConfig {
        Check.that(compactionBatchRevisions > 0, "a compaction batch without revisions");
        Check.that(compactionPauseNanos >= 0, "a negative pause");
        Check.that(answerBytesMax >= 0 && answerBytesMax <= MESSAGE_BYTES_MAX, "answers of %d bytes", answerBytesMax);
    }
}
