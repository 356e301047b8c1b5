package io.binnacle.raft.quorum;

/** The highest index each member has acknowledged. */
@FunctionalInterface
public interface AckedIndexes {

    /** The index acknowledged by a member, or 0 if unknown. */
    long of(long id);
}
