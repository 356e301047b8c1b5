package io.binnacle.member.safety.hashes;

import java.util.List;

/**
 * What one comparison of hashes says of this member.
 *
 * @param dissenters the peers whose keys differ from its own
 * @param blamed whom a CORRUPT alarm would name: the members that differ from the majority, or {@link #UNIDENTIFIED}
 */
public record HashVerdict(Kind kind, long revision, List<Long> dissenters, List<Long> blamed) {
    /** In place of the blamed members, if keys differ and no side has a majority. */
    static final List<Long> UNIDENTIFIED = List.of(0L);

    /** Before the first comparison. */
    public static final HashVerdict NONE = new HashVerdict(Kind.UNCLEAR, 0, List.of(), List.of());

    /** Where this member stands. */
    public enum Kind {
        /** A majority has its keys, even without it. */
        CONFIRMED,
        /** A majority has its keys, if it counts itself. */
        IN_MAJORITY,
        /** A majority has other keys, and not only etcd members say so. */
        OUTVOTED,
        /** Members differ, and nothing shows who is right. */
        DISPUTED,
        /** Too few hashes could be compared, and those match. */
        UNCLEAR
    }

    /** Whether a majority has this member's keys. */
    public boolean isSound() {
        return kind == Kind.CONFIRMED || kind == Kind.IN_MAJORITY;
    }
}
