package io.binnacle.raft;

import org.jspecify.annotations.Nullable;

/**
 * The core's view of the durable log. Called only on the consensus thread; returns immediately, from memory.
 *
 * <p>Data handed out in a {@link Ready} appears here only once it is durable: before {@code advance()} in synchronous
 * mode, and before the corresponding STORAGE_APPEND_RESP is stepped in asynchronous mode.
 */
public interface Storage {

    /** Returned by {@link #term} if the entry has been compacted. */
    long TERM_COMPACTED = -1;
    /** Returned by {@link #term} if the index is past the last entry. */
    long TERM_UNAVAILABLE = -2;

    /**
     * The state a node restarts from.
     *
     * @param hardState the last saved hard state
     * @param confState the membership at the configured applied index
     */
    record InitialState(HardState hardState, ConfState confState) {}

    /** Called once, when a node is created. */
    InitialState initialState();

    /**
     * Reads entries [low, high), limited to {@code maxBytes} encoded bytes but always at least one entry.
     *
     * @return the entries (fewer than requested if only a prefix is in memory), or the reason they are unavailable
     */
    LogRead entries(long low, long high, long maxBytes);

    /** The term of an entry in [firstIndex - 1, lastIndex], or one of the two negative sentinels. */
    long term(long index);

    /** The index of the first entry that {@link #entries} can return; earlier entries are covered by the snapshot. */
    long firstIndex();

    /** The index of the last entry, or of the snapshot if no entries follow it. */
    long lastIndex();

    /** The latest snapshot, for a follower that is too far behind; null if temporarily unavailable. */
    @Nullable
    Snapshot snapshot();
}
