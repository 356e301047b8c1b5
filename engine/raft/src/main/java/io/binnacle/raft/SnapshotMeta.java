package io.binnacle.raft;

/**
 * A snapshot's position in the log.
 *
 * @param confState the configuration as of the last entry covered
 * @param index the last entry covered
 * @param term the term of that entry
 */
public record SnapshotMeta(ConfState confState, long index, long term) {}
