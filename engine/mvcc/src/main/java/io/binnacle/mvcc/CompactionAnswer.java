package io.binnacle.mvcc;

import org.jspecify.annotations.Nullable;

/** The result of a compaction request. */
public sealed interface CompactionAnswer {

    /** Reads below the revision fail from now on; the job frees the space. */
    record Started(CompactionJob job) implements CompactionAnswer {}

    /**
     * The revision has already been compacted.
     *
     * @param unfinished the last job, if still unfinished; a physical compaction request waits for it before being
     *     rejected
     */
    record Compacted(@Nullable CompactionJob unfinished) implements CompactionAnswer {}

    /** The revision has not been written yet. */
    record Future() implements CompactionAnswer {}
}
