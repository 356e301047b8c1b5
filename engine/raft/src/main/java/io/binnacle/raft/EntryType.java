package io.binnacle.raft;

import org.jspecify.annotations.Nullable;

/** The type of an entry's data. The numbers match raftpb.EntryType. */
public enum EntryType {
    /** An opaque command, or the empty entry that starts a new leader's term. */
    NORMAL(0),
    /** An encoded {@link io.binnacle.raft.confchange.ConfChange}. */
    CONF_CHANGE(1),
    /** An encoded {@link io.binnacle.raft.confchange.ConfChangeV2}. */
    CONF_CHANGE_V2(2);

    private static final EntryType[] BY_NUMBER = values(); // declared in numeric order, without gaps
    private final int number;

    EntryType(int number) {
        this.number = number;
    }

    /** The type with this wire number, or null if unknown. */
    public static @Nullable EntryType ofNumber(int number) {
        return number < 0 || number >= BY_NUMBER.length ? null : BY_NUMBER[number];
    }

    /** The wire number. */
    public int number() {
        return number;
    }
}
