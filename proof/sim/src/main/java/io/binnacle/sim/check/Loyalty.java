package io.binnacle.sim.check;

import io.binnacle.member.consensus.Leadership;
import io.binnacle.raft.Message;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A member that hears of its leader gives nobody a vote, nor the promise of one, unless the leader hands over (thesis
 * §4.2.3 and §9.6): whoever was cut off, or removed, comes back without deposing anybody. It owes this to the leader of
 * its own term only: whoever has learnt of a later term knows no leader until it hears of that term's.
 */
public final class Loyalty {

    /** Less than the shortest election timeout of 1 s, by more than a clock may run fast. */
    private static final long LOYAL_NANOS = 800_000_000L;
    /** A member that starts winds its ticks forward once, as etcd's do, and may doubt its leader early then. */
    private static final long YOUNG_NANOS = 8_000_000_000L;

    private record Request(Life life, long candidate, long term) {}

    private record Candidacy(long candidate, long term) {}

    private record Heard(long leader, long term, long nanos) {}

    /** When anything first arrived at a process. */
    private final Map<Life, Long> firstNanos = new HashMap<>();
    /** When the leader of its term was last heard of. */
    private final Map<Life, Heard> leaders = new HashMap<>();
    /** When a request for a vote first arrived. */
    private final Map<Request, Long> askedNanos = new HashMap<>();

    private final Set<Candidacy> handedOver = new HashSet<>();

    /** A message arrives at a member. */
    public void received(Life life, Message message, long nowNanos) {
        firstNanos.putIfAbsent(life, nowNanos);
        if (movesToItsTerm(message)) forget(life, message.term());
        switch (message.type()) {
            case APP, HEARTBEAT -> {
                Leadership known = life.member().consensus().leadership();
                if (known.term() == message.term() && known.leader() == message.from()) {
                    leaders.put(life, new Heard(message.from(), message.term(), nowNanos));
                }
            }
            case PRE_VOTE, VOTE -> askedNanos.putIfAbsent(new Request(life, message.from(), message.term()), nowNanos);
            default -> {}
        }
    }

    /** A message leaves a member. */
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

    /**
     * Whether a member takes over the term of this message if it is later than its own, even while it hears of its
     * leader.
     */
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
        boolean young = asked - firstNanos.getOrDefault(life, asked) < YOUNG_NANOS;
        if (young || heard.nanos() > asked || nowNanos - heard.nanos() >= LOYAL_NANOS) return;
        // nothing is owed to a member that has left
        if (life.member().membership().removed().contains(heard.leader())) return;
        throw new Violation(
                "consensus",
                "host " + life.host().number() + " heard of its leader " + (nowNanos - heard.nanos()) / 1_000_000
                        + " ms ago and grants " + message);
    }
}
