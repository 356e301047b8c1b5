package io.binnacle.sim.fault;

/** What can go wrong. */
public enum FaultKind {
    /** A process is killed; the machine goes on. */
    KILL,
    /** A machine loses its power: writes that were not synced are lost, torn or reordered. */
    POWER_LOSS,
    /** The same at the very moment of a chosen disk operation. */
    POWER_LOSS_AT_WRITE,
    /**
     * A process dies at a chosen disk operation, another goes on from what the cache shows, and the power fails at a
     * later one.
     */
    KILL_AT_WRITE,
    /** A process is asked to end. */
    STOP,
    /** All machines lose their power at once. */
    BLACKOUT,
    /** A process does not run for a while. */
    PAUSE,
    /** One agent of a process stands still for a while; the others go on. */
    STANDSTILL,
    /** A disk has no free block left. */
    DISK_FULL,
    /**
     * Syncs fail: the cache goes on to show what was never written. As after {@link #KILL_AT_WRITE}, the power fails
     * later.
     */
    FAILED_SYNC,
    /** A disk is slow for a while. */
    SLOW_DISK,
    /** One sync takes ten seconds. */
    LONG_SYNC,
    /** A disk refuses to read. */
    UNREADABLE,
    /** A bit of a log segment turns while its machine is off. */
    BIT_FLIP,
    /** A clock runs fast or slow. */
    DRIFT,
    /** A wall clock jumps. */
    CLOCK_JUMP,
    /** A client and a host cannot reach each other. */
    CLIENT_CUT,
    /** Two hosts cannot reach each other. */
    CUT,
    /** One host cannot reach another, which can reach it. */
    ONE_WAY_CUT,
    /** The hosts fall into two groups. */
    PARTITION,
    /** A host is alone. */
    ISOLATION,
    /** Messages get lost. */
    LOSS,
    /** Messages take long. */
    DELAY,
    /** Messages arrive twice. */
    DUPLICATION,
    /** Messages overtake each other. */
    REORDERING,
    /** The leader hands over. */
    TRANSFER,
    /** A member is taken out for good, and a new one comes in. */
    REPLACEMENT,
    /** The cluster grows or shrinks, a learner comes and goes, or a member moves. */
    RESHAPING,
    /** All members begin anew on directories in the format of the release before. */
    OLDER_DATA,
    /** At the end a minority stays broken for a while, and the others have to go on without it. */
    BROKEN_MINORITY
}
