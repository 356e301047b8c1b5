package io.binnacle.member.state.actions;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The kinds of action, each with the lowest mode that allows it and its cooldown in seconds. */
public enum Action {
    /** Writes that would make a prefix grow into the last tenth of the quota are refused. */
    REFUSE_PREFIX(Mode.FULL, 0),
    /** Those refusals end. */
    ADMIT_PREFIX(Mode.FULL, 5),
    /** A prefix reaches the limit that the operator gave it. */
    LIMIT_PREFIX(Mode.SELF, 10),
    /** A NOSPACE alarm is cleared. */
    DISARM(Mode.SELF, 5),
    /** Free pages are given back to the file system. */
    DEFRAGMENT(Mode.SELF, 10),
    /** History that has filled the quota is discarded. */
    COMPACT(Mode.FULL, 1),
    /** A flood of writes waits in line, so that leases can pass it. */
    HOLD_WRITES(Mode.FULL, 600),
    /** A leader whose disk has stalled transfers leadership. */
    HAND_OVER(Mode.SELF, 1),
    /** A leader whose disk is much slower than the others' transfers leadership. */
    HAND_OVER_SLOW(Mode.FULL, 1),
    /** A member whose database is damaged refuses its clients. */
    FENCE(Mode.SELF, 1),
    /** A fenced member asks a peer for its database. */
    FETCH_DATABASE(Mode.SELF, 1),
    /** A fenced member reopens on a fetched database that the majority confirms. */
    REPLACE_DATABASE(Mode.SELF, 1),
    /** A member whose keys the majority confirms clears the CORRUPT alarm that names it. */
    DISARM_CORRUPT(Mode.SELF, 1),
    /** A fenced member serves its clients again. */
    UNFENCE(Mode.SELF, 1),
    /** A member whose disk has stalled sends its clients away. */
    SHED_CLIENTS(Mode.FULL, 1),
    /** The leader removes a silent member whose successor has asked for its place, or a pod's silent learner. */
    REMOVE_MEMBER(Mode.FULL, 10),
    /** The leader adds that successor, or a new pod. */
    ADD_LEARNER(Mode.FULL, 1),
    /** The successor has put any old data aside, and starts under its new id. */
    REJOIN(Mode.FULL, 0),
    /** The leader promotes a learner that has caught up. */
    PROMOTE(Mode.FULL, 1),
    /** A voter lists a member at its new address. */
    UPDATE_ADDRESS(Mode.FULL, 5),
    /** The leader removes a pod that its StatefulSet has no room for, or whose stop would end the quorum for good. */
    SCALE_DOWN(Mode.FULL, 0),
    /** A pod that votes again deletes the data of its former member, which the same cluster has removed. */
    DELETE_OLD_DATA(Mode.FULL, 0);

    private final Mode mode;
    private final long cooldownNanos;

    Action(Mode mode, long cooldownSeconds) {
        this.mode = mode;
        this.cooldownNanos = TimeUnit.SECONDS.toNanos(cooldownSeconds);
    }

    /** The least mode that allows it. */
    public Mode mode() {
        return mode;
    }

    /** The action that this one completes, or else itself. They are switched together, so nothing is left half done. */
    public Action firstStep() {
        return switch (this) {
            case ADMIT_PREFIX -> REFUSE_PREFIX;
            case FETCH_DATABASE, REPLACE_DATABASE, DISARM_CORRUPT, UNFENCE -> FENCE;
            case ADD_LEARNER -> REMOVE_MEMBER;
            default -> this;
        };
    }

    long cooldownNanos() {
        return cooldownNanos;
    }

    /** Its spelling in the log, the metrics and the status, such as {@code hand-over}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
