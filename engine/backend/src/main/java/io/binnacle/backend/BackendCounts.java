package io.binnacle.backend;

import io.binnacle.base.Histogram;

/**
 * How long the committer's work took, in seconds. Safe for all threads.
 *
 * @param commits whole commits of buffers
 * @param fills the part of a commit that puts pairs into pages
 * @param writes the part of a commit that writes the pages and syncs them
 * @param defragmentations whole defragmentations, waits included
 */
public record BackendCounts(Histogram commits, Histogram fills, Histogram writes, Histogram defragmentations) {

    /** None yet. */
    public static BackendCounts none() {
        return new BackendCounts(
                Histogram.doubling(0.001, 14),
                Histogram.doubling(0.001, 14),
                Histogram.doubling(0.001, 14),
                Histogram.doubling(0.1, 13));
    }
}
