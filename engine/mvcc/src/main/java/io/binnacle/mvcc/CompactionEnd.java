package io.binnacle.mvcc;

/**
 * What there is to say about a compaction that has deleted all it had to.
 *
 * @param revision the compact revision
 * @param previousRevision the one before, 0 if there was none
 * @param nanos that it took to look at all records, pauses included
 * @param deleted stored revisions deleted
 * @param hash of what it looked at
 * @param hashKept whether the hash is kept, to be compared with other members'
 */
public record CompactionEnd(
        long revision, long previousRevision, long nanos, long deleted, int hash, boolean hashKept) {}
