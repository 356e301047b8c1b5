package io.binnacle.sim.check;

import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.raft.Message;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a member in contact with its leader grants no vote or pre-vote, except during a leadership transfer
 * (thesis §4.2.3 and §9.6), so that an isolated or removed member can return without deposing the leader. This applies
 * only to the leader of the member's own term: a member that learns of a later term has no leader until that term's
 * leader contacts it.
 */
public final class Loyalty {

    /** Below the minimum election timeout of 1 s by more than the maximum clock drift. */
    private static final long LOYAL_NANOS = 800_000_000L;

    private record Request(Life life, long candidate, long term) {}

    private record Candidacy(long candidate, long term) {}

    private record Heard(long leader, long term, long nanos) {}

    /** Each process's last contact from the leader of its term. */
    private final Map<Life, Heard> leaders = new HashMap<>();
    /** When each vote request first arrived. */
    private final Map<Request, Long> askedNanos = new HashMap<>();

    private final Set<Candidacy> handedOver = new HashSet<>();

    /** Called when a member receives a message. */
    public void received(Life life, Message message, long nowNanos) {
        if (movesToItsTerm(message)) forget(life, message.term());
        switch (message.type()) {
            case APP, HEARTBEAT -> {
                Leadership known = life.member().raft().leadership();
                if (known.term() == message.term() && known.leader() == message.from()) {
                    leaders.put(life, new Heard(message.from(), message.term(), nowNanos));
                }
            }
            case PRE_VOTE, VOTE -> askedNanos.putIfAbsent(new Request(life, message.from(), message.term()), nowNanos);
            default -> {}
        }
    }

    /** Called when a member sends a message. */
    public void sent(Life life, Message message, long nowNanos) {
        switch (message.type()) {
            case VOTE -> {
                if (message.isTransferCampaign()) handedOver.add(new Candidacy(message.from(), message.term()));
                forget(life, message.term());
            }
            case PRE_VOTE_RESP, VOTE_RESP -> {
                if (!message.reject()) granted(life, message, nowNanos);
            }
            default -> {}
        }
    }

    /** Whether a member adopts this message's term, if higher than its own, even while in contact with its leader. */
    private static boolean movesToItsTerm(Message message) {
        return switch (message.type()) {
            case PRE_VOTE -> false;
            case VOTE -> message.isTransferCampaign();
            case PRE_VOTE_RESP -> message.reject();
            default -> true;
        };
    }

    private void forget(Life life, long laterTerm) {
        leaders.computeIfPresent(life, (_, heard) -> heard.term() < laterTerm ? null : heard);
    }

    private void granted(Life life, Message message, long nowNanos) {
        @Nullable Heard heard = leaders.get(life);
        @Nullable Long asked = askedNanos.get(new Request(life, message.to(), message.term()));
        if (heard == null || asked == null || handedOver.contains(new Candidacy(message.to(), message.term()))) return;
        if (heard.nanos() > asked || nowNanos - heard.nanos() >= LOYAL_NANOS) return;
        if (!life.member().health().isReady()) return; // its clock may stand, so it cannot tell that a leader is dead
        // the rule does not protect a removed leader
        if (life.member().membership().removed().contains(heard.leader())) return;
        throw new Violation(
                "consensus",
                "host " + life.host().number() + " heard from its leader " + (nowNanos - heard.nanos()) / 1_000_000
                        + " ms ago but granted " + message);
    }
}
