package io.binnacle.backend;

import io.binnacle.base.Histogram;

/**
 * Timings of the committer's work, in seconds. Thread-safe.
 *
 * @param commits complete buffer commits
 * @param fills the commit phase that puts pairs into pages
 * @param writes the commit phase that writes and syncs the pages
 * @param defragmentations complete defragmentations, including waits
 */
public record BackendCounts(Histogram commits, Histogram fills, Histogram writes, Histogram defragmentations) {

    public static BackendCounts none() {
        return new BackendCounts(
                Histogram.doubling(0.001, 14),
                Histogram.doubling(0.001, 14),
                Histogram.doubling(0.001, 14),
                Histogram.doubling(0.1, 13));
    }
}
