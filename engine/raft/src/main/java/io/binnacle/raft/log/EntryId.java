package io.binnacle.raft.log;

/**
 * Identifies an entry. Two logs that contain an entry with the same index and term are identical up to it (log
 * matching, thesis §3.5).
 */
public record EntryId(long term, long index) {}
