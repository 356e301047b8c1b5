package io.binnacle.archive.journal;

/**
 * What the live cluster answered to HashKV.
 *
 * @param revision the revision hashed
 * @param compactRevision the compaction that the hash starts from
 * @param hash unsigned 32 bits
 */
public record LiveHash(long revision, long compactRevision, long hash) {}
