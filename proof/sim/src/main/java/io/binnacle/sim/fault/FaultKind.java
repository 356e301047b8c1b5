package io.binnacle.sim.fault;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The kinds of injected fault. */
public enum FaultKind {
    /** A process is killed; the machine keeps running. */
    KILL,
    /** A machine loses power: unsynced writes are lost, torn or reordered. */
    POWER_LOSS,
    /** A power loss at the exact moment of a chosen disk operation. */
    POWER_LOSS_AT_WRITE,
    /**
     * A process dies at a chosen disk operation, its successor continues from the cached data, and power fails at a
     * later operation.
     */
    KILL_AT_WRITE,
    /** A process is shut down gracefully. */
    STOP,
    /** A process hands over its leadership and what was forwarded to it, and is then shut down. */
    PLANNED_STOP,
    /** All machines lose power at once. */
    BLACKOUT,
    /** A process is suspended for a while. */
    PAUSE,
    /** One agent in a process stalls for a while; the others keep running. */
    STANDSTILL,
    /** A disk runs out of space. */
    DISK_FULL,
    /**
     * Syncs fail, but the cache still serves the unwritten data. As after {@link #KILL_AT_WRITE}, power fails later.
     */
    FAILED_SYNC,
    /** A disk is slow for a while. */
    SLOW_DISK,
    /** A disk turns slow, and the power fails while its member has applied more than it has stored. */
    POWER_LOSS_AHEAD,
    /** One sync takes ten seconds. */
    LONG_SYNC,
    /** Disk reads fail. */
    UNREADABLE,
    /** A bit in a log segment flips while its machine is off. */
    BIT_FLIP,
    /** A bit flips in a database, under its member or while that is down. The member must repair itself. */
    ROT,
    /** A clock runs fast or slow. */
    DRIFT,
    /** A wall clock jumps. */
    CLOCK_JUMP,
    /** A client and a host cannot reach each other. */
    CLIENT_CUT,
    /** Two hosts cannot reach each other. */
    CUT,
    /** One host cannot reach another, but the reverse direction works. */
    ONE_WAY_CUT,
    /** The hosts are split into two groups. */
    PARTITION,
    /** A host is cut off from all others. */
    ISOLATION,
    /** Messages get lost. */
    LOSS,
    /** Messages are delayed. */
    DELAY,
    /** Messages arrive twice. */
    DUPLICATION,
    /** Messages arrive out of order. */
    REORDERING,
    /** The leader transfers leadership. */
    TRANSFER,
    /** A member is permanently removed and a new one is added. */
    REPLACEMENT,
    /** The cluster grows or shrinks, a learner joins and leaves, or a member changes its address. */
    RESHAPING,
    /** Two or three additions and removals are requested at once. */
    OVERLAP,
    /** A member's directory is emptied, and it is started with any flags. */
    WIPE,
    /** A member's files are replaced by copies from some time ago. */
    STALE_COPY,
    /** A member's disk goes back to an earlier image, which it cannot notice by itself. */
    ROLLBACK,
    /** A machine is given up, and another starts with its member's name. */
    SUCCESSOR,
    /** A member restarts at another address. */
    NEW_ADDRESS,
    /** A learner is added and started, and nobody promotes it. */
    FORGOTTEN_LEARNER,
    /** A member is down, and a cluster of one with another token runs at its address. */
    STRANGER,
    /** A standby joins. It is later removed, or takes over. */
    STANDBY,
    /** A bit flips in a stored value. */
    FLIPPED_VALUE,
    /** All members are restored from a snapshot, at once or in turn beside the old ones. */
    RESTORE,
    /** One member is forced to be a cluster by itself, which then grows again. */
    FORCE,
    /** All disks go back to images or copies, of one moment or of different ages. */
    SITE_ROLLBACK,
    /** A StatefulSet gets other replicas, or another image. */
    SCALING,
    /** One pod is deleted, or all are. */
    POD_DELETION,
    /** Kubernetes' API server does not answer, or its names do not resolve. */
    KUBERNETES_OUTAGE,
    /** All members restart on data directories in the previous release's format. */
    OLDER_DATA,
    /** At the end of the run a minority stays broken for a while, and the others must make progress without it. */
    BROKEN_MINORITY;

    /** The kind that a run prints under this name. */
    public static FaultKind of(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** A human-readable list of the fault kinds that occurred and their counts. */
    public static String text(Map<FaultKind, Integer> counts) {
        return counts.entrySet().stream()
                .map(each -> each.getKey().label() + " " + each.getValue())
                .collect(Collectors.joining(", "));
    }

    /** The name under which a run prints it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
