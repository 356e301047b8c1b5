package io.binnacle.member.consensus;

/** The threads that run a member's agents. A server starts a real one for each, and the simulator a simulated one. */
public enum MemberThread {
    /** Consensus, the log writer, the apply loop and the duties. */
    CORE,
    /** Commits to the database file. */
    COMMITTER,
    /** Finds the revisions that a compaction can delete. */
    COMPACTOR,
    /** Preallocates log segments and removes old ones, which can be too slow for other work to wait on. */
    LOG_FILES,
    /** Reads history for watchers that lag. */
    WATCH
}
