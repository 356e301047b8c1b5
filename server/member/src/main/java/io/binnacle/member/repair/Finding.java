package io.binnacle.member.repair;

import java.util.List;

/**
 * What one comparison of hashes says of this member.
 *
 * @param dissenters the peers whose keys differ from its own
 */
record Finding(Kind kind, long revision, List<Long> dissenters) {

    /** Before the first comparison. */
    static final Finding NONE = new Finding(Kind.UNCLEAR, 0, List.of());

    enum Kind {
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

    boolean isSound() {
        return kind == Kind.CONFIRMED || kind == Kind.IN_MAJORITY;
    }
}
