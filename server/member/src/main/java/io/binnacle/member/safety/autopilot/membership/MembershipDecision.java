package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.confchange.ConfChangeType;

/** The outcome of {@link MembershipRules}: a change to propose, or a response to send. */
sealed interface MembershipDecision {

    /** One change of membership. {@code member} is its subject, as the log entry describes it. */
    record Change(Action action, Member member, String reason) implements MembershipDecision {

        ConfChangeType type() {
            return switch (action) {
                case REMOVE_MEMBER, SCALE_DOWN -> ConfChangeType.REMOVE_NODE;
                case ADD_LEARNER -> ConfChangeType.ADD_LEARNER_NODE;
                case PROMOTE -> ConfChangeType.ADD_NODE;
                case UPDATE_ADDRESS -> ConfChangeType.UPDATE_NODE;
                default -> throw new IllegalStateException(action + " changes no member");
            };
        }
    }

    /** How a request was answered. */
    enum Kind {
        /** The change would be made if it were asked for. */
        READY,
        /** The cluster lists the asker as it wants to be listed. */
        GRANTED,
        /** Not yet. */
        WAIT,
        /** This member cannot decide now; another may. */
        ELSEWHERE,
        /** Only an operator can help. */
        REFUSED
    }

    /**
     * An answer to the asker, with no change.
     *
     * @param id the member to be replaced if {@code READY}, the asker's id if {@code GRANTED}; otherwise 0
     */
    record Response(Kind kind, long id, String reason) implements MembershipDecision {

        static Response elsewhere(String reason) {
            return new Response(Kind.ELSEWHERE, 0, reason);
        }

        static Response waits(String reason) {
            return new Response(Kind.WAIT, 0, reason);
        }

        static Response refuses(String reason) {
            return new Response(Kind.REFUSED, 0, reason);
        }
    }
}
