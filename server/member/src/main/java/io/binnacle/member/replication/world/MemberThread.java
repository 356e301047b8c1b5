package io.binnacle.member.replication.world;

/** The threads that run a member's agents. A server starts a real one for each, and the simulator a simulated one. */
public enum MemberThread {
    /** Consensus, the apply loop, the duties, and the log writer while the disk is fast. */
    CORE,
    /** The log writer while the disk is slow. It stops before the committer, which may only follow the log. */
    WAL,
    /** Commits to the database file. */
    COMMITTER,
    /** Finds the revisions that a compaction can delete. */
    COMPACTOR,
    /** Preallocates log segments and removes old ones, which can be too slow for other work to wait on. */
    LOG_FILES,
    /** Reads history for watchers that lag. */
    WATCH,
    /** Looks for a stalled disk, and so never touches one. */
    WATCHDOG
}
