package io.binnacle.member.guard;

import io.binnacle.member.consensus.Admission;

/** The last entry of a log, in the order in which Raft elects: a later term beats a longer log. */
record LogEnd(long term, long index) {

    static final LogEnd NONE = new LogEnd(0, 0);

    static LogEnd of(Admission log) {
        return new LogEnd(log.lastTerm(), log.lastIndex());
    }

    boolean isBefore(LogEnd other) {
        return term != other.term ? term < other.term : index < other.index;
    }
}
