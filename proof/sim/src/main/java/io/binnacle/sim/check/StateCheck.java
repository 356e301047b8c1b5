package io.binnacle.sim.check;

import io.binnacle.member.state.health.LogEnd;
import io.binnacle.member.state.health.MemberState;
import io.binnacle.raft.Message;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.Map;

/** Checks at every step that a member's state follows the diagram, and that the member does what the state allows. */
public final class StateCheck {
    private static final class Seen {
        MemberState state;
        /**
         * The oldest log for which this process was ever allowed to vote. The current state is not enough to go by,
         * because a vote is sent only after its sync, and the state may have changed by then.
         */
        LogEnd electable;

        Seen(MemberState first) {
            state = first;
            electable = first.electable();
        }
    }

    private final Map<Life, Seen> lives = new HashMap<>();

    /** Inspects a member after a turn. */
    public void look(Life life) {
        MemberState state = observe(life).state;
        boolean ready = life.member().health().isReady();
        if (state.mayServe() && !ready) throw violation(life, "serves before it has caught up");
        if (ready
                && (state instanceof MemberState.Starting
                        || state instanceof MemberState.OnCopy
                        || state instanceof MemberState.Held)) throw violation(life, "has caught up, and is held back");
        if (state instanceof MemberState.StandIn
                && life.member().raft().leadership().local()) throw violation(life, "leads");
    }

    /** Inspects a message that a member sends. */
    public void sent(Life life, Message message) {
        boolean forbidden = switch (message.type()) {
            case VOTE, PRE_VOTE ->
                new LogEnd(message.logTerm(), message.index()).compareTo(observe(life).electable) < 0;
            case VOTE_RESP, PRE_VOTE_RESP ->
                !message.reject() && observe(life).electable.equals(LogEnd.UNREACHABLE);
            default -> false;
        };
        if (forbidden) throw violation(life, "sends " + message);
    }

    private Seen observe(Life life) {
        MemberState now = life.member().health().state();
        Seen seen = lives.computeIfAbsent(life, _ -> new Seen(now));
        if (!seen.state.leadsTo(now)) throw violation(life, "was " + seen.state);
        seen.state = now;
        if (now.electable().compareTo(seen.electable) < 0) seen.electable = now.electable();
        return seen;
    }

    private static Violation violation(Life life, String what) {
        return new Violation(
                "member-state",
                "host " + life.host().number() + " is " + life.member().health().state() + ", but " + what);
    }
}
