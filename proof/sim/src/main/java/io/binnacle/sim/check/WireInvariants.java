package io.binnacle.sim.check;

import io.binnacle.member.state.health.LogEnd;
import io.binnacle.raft.Entry;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/**
 * Invariants on messages between members (thesis §3.2): one leader and one vote per term; logs that agree on an entry's
 * term also agree on its content; committed entries never change, and every later leader has them.
 */
public final class WireInvariants {

    private static final String NAME = "consensus";

    private record Place(long term, long index) {}

    /** A committed entry's term, and the first term in which a leader reported it committed. */
    private record Committed(long term, long leaderTerm) {}

    private record Ballot(long term, long voter) {}

    private final Map<Long, Long> leaders = new HashMap<>();
    private final Map<Ballot, Long> votes = new HashMap<>();
    private final Map<Place, Integer> contents = new HashMap<>();
    /** Keyed by index. */
    private final Map<Long, Committed> committed = new HashMap<>();
    /** Where leaders have put changes of the members. The founders' are of term 1, and are left out. */
    private final TreeSet<LogEnd> changes = new TreeSet<>();

    /** Checks a message sent by a member. */
    public void sent(Message message) {
        switch (message.type()) {
            case APP -> append(message);
            case HEARTBEAT -> leads(message);
            case SNAP -> {
                leads(message);
                Snapshot snapshot = message.snapshot();
                if (snapshot != null) commit(snapshot.index(), snapshot.term(), message);
            }
            case VOTE_RESP -> {
                if (!message.reject()) vote(message.term(), message.from(), message.to());
            }
            case VOTE -> vote(message.term(), message.from(), message.from());
            default -> {}
        }
    }

    private void vote(long term, long voter, long candidate) {
        Long before = votes.putIfAbsent(new Ballot(term, voter), candidate);
        if (before != null && before != candidate) {
            throw new Violation(
                    NAME, "member %x votes for %x and %x in term %d".formatted(voter, before, candidate, term));
        }
    }

    private void leads(Message message) {
        Long before = leaders.putIfAbsent(message.term(), message.from());
        if (before != null && before != message.from()) {
            throw new Violation(
                    NAME,
                    "members %x and %x are both leaders in term %d".formatted(before, message.from(), message.term()));
        }
    }

    private void append(Message message) {
        leads(message);
        has(message.index(), message.logTerm(), message);
        for (int at = 0; at < message.entries().size(); at++) {
            Entry entry = message.entries().get(at);
            int content = entry.data() == null ? 0 : entry.data().hashCode();
            Integer before = contents.putIfAbsent(new Place(entry.term(), entry.index()), content);
            if (before != null && before != content) {
                throw new Violation(
                        NAME, "two different entries at index " + entry.index() + " in term " + entry.term());
            }
            if (entry.changesMembership() && entry.term() > 1) changes.add(new LogEnd(entry.term(), entry.index()));
            has(entry.index(), entry.term(), message);
        }
    }

    /**
     * The last change of the members that a log with this end is known to have before another; 0 if none. A leader
     * appends a change only once the one before is committed.
     */
    long provenChange(LogEnd end) {
        LogEnd last = changes.floor(end);
        if (last == null || last.term() != end.term()) return 0;
        for (LogEnd change : changes.headSet(last, false).descendingSet()) {
            Committed known = committed.get(change.index());
            if (change.index() < last.index() && known != null && known.term() == change.term()) return change.index();
        }
        return 0;
    }

    /**
     * Checks an entry that the sender has. If an earlier leader committed an entry at this index, it must be the same
     * one (thesis §3.6.1).
     */
    private void has(long index, long term, Message message) {
        if (index <= message.commit()) {
            commit(index, term, message);
            return;
        }
        Committed known = committed.get(index);
        if (known != null && known.term() != term && known.leaderTerm() < message.term()) lost(index, known, message);
    }

    private void commit(long index, long term, Message message) {
        if (index == 0) return;
        Committed known = committed.putIfAbsent(index, new Committed(term, message.term()));
        if (known != null && known.term() != term) lost(index, known, message);
    }

    private static void lost(long index, Committed known, Message message) {
        throw new Violation(
                NAME,
                "entry " + index + " of term " + known.term() + " was committed, and the leader of term "
                        + message.term() + " has another: " + message);
    }
}
