package io.binnacle.mvcc;

/**
 * Summary of a compaction that has finished all its deletions.
 *
 * @param revision the compact revision
 * @param previousRevision the previous compact revision, -1 if there was none
 * @param nanos time taken to scan all records, including pauses
 * @param deleted the number of stored revisions deleted
 * @param hash the hash of all records up to the revision; 0 if none was taken
 * @param hashKept whether a hash was taken, and is retained for comparison with other members
 */
public record CompactionEnd(
        long revision, long previousRevision, long nanos, long deleted, int hash, boolean hashKept) {}
