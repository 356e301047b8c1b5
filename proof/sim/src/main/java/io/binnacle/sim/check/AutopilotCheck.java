package io.binnacle.sim.check;

import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.Autopilot;
import io.binnacle.sim.fault.FaultKind;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * Checks that the autopilot leaves a healthy cluster alone: each action needs an earlier fault of a kind that it is
 * meant for, and a mode that allows it.
 */
public final class AutopilotCheck {

    private static final Action[] ACTIONS = Action.values();
    /** The quota of a run is too small for a reserve, so no prefix is ever refused. */
    private static final Set<Action> FOR_SPACE = EnumSet.of(Action.DISARM, Action.DEFRAGMENT, Action.COMPACT);

    private static final Set<FaultKind> LOSSES = EnumSet.of(
            FaultKind.WIPE,
            FaultKind.STALE_COPY,
            FaultKind.ROLLBACK,
            FaultKind.BIT_FLIP,
            FaultKind.SUCCESSOR,
            FaultKind.SCALING);
    private static final Set<FaultKind> LEARNERS = EnumSet.of(
            FaultKind.REPLACEMENT,
            FaultKind.RESHAPING,
            FaultKind.OVERLAP,
            FaultKind.FORGOTTEN_LEARNER,
            FaultKind.RESTORE,
            FaultKind.FLIPPED_VALUE,
            FaultKind.FORCE,
            FaultKind.STANDBY);

    /** A newcomer whose flags a second change has outdated asks the leader for its id, like one that lost its data. */
    private static final Set<FaultKind> WITHOUT_ID = EnumSet.of(FaultKind.OVERLAP);

    static {
        LEARNERS.addAll(LOSSES);
        WITHOUT_ID.addAll(LOSSES);
    }

    private final Set<FaultKind> struck;
    private final boolean fillsUp;

    /** Takes a live view of the kinds of fault that have happened so far, and whether a client fills the quota. */
    public AutopilotCheck(Set<FaultKind> struck, boolean fillsUp) {
        this.fillsUp = fillsUp;
        this.struck = struck;
    }

    /** Checks every action that a process's autopilot has taken so far. */
    public void look(Life life) {
        Autopilot autopilot = life.member().autopilot();
        if (autopilot.recent().isEmpty()) return;
        for (Action action : ACTIONS) {
            if (autopilot.count(action) == 0) continue;
            boolean allowed = autopilot.settings().mode().compareTo(action.mode()) >= 0;
            // Without a flipped value, only a member that cannot read its database may be fenced.
            boolean damaged = life.member().health().standsIn() || struck.contains(FaultKind.FLIPPED_VALUE);
            if (action == Action.FENCE && !damaged) allowed = false;
            boolean byClients = action == Action.HOLD_WRITES || (fillsUp && FOR_SPACE.contains(action));
            if (allowed && (byClients || !Collections.disjoint(causes(action), struck))) continue;
            throw new Violation(
                    "autopilot",
                    "host " + life.host().number() + " in mode "
                            + autopilot.settings().mode() + " had no cause for " + action + " after the faults "
                            + struck + ": " + autopilot.recent());
        }
    }

    private static Set<FaultKind> causes(Action action) {
        return switch (action) {
            case FENCE, FETCH_DATABASE, REPLACE_DATABASE, DISARM_CORRUPT, UNFENCE ->
                EnumSet.of(FaultKind.ROT, FaultKind.FLIPPED_VALUE);
            case REFUSE_PREFIX, ADMIT_PREFIX, LIMIT_PREFIX, DISARM, DEFRAGMENT, COMPACT, HOLD_WRITES -> Set.of();
            case SCALE_DOWN, DELETE_OLD_DATA -> EnumSet.of(FaultKind.SCALING);
            case HAND_OVER, HAND_OVER_SLOW, SHED_CLIENTS ->
                EnumSet.of(
                        FaultKind.SLOW_DISK,
                        FaultKind.POWER_LOSS_AHEAD,
                        FaultKind.LONG_SYNC,
                        FaultKind.STANDSTILL,
                        FaultKind.BROKEN_MINORITY);
            case REMOVE_MEMBER, ADD_LEARNER -> LOSSES;
            case REJOIN -> WITHOUT_ID;
            case PROMOTE -> LEARNERS;
            case UPDATE_ADDRESS -> EnumSet.of(FaultKind.NEW_ADDRESS, FaultKind.SCALING);
        };
    }
}
