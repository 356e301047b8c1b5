package io.binnacle.sim.check;

import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.mvcc.Event;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Internal invariants checked at every step: one leader per term, the same state at each entry and the same changes at
 * each revision on all members, and no state moving backwards.
 */
public final class Invariants {

    private static final String NAME = "invariant";

    private record Applied(long term, long revision) {}

    private record Change(int hash, int events) {}

    private record Place(long index, long revision, long term, long floor) {}

    private final Map<Long, Long> leaders = new HashMap<>();
    private final Map<Long, Applied> applied = new HashMap<>();
    private final Map<Long, Change> changes = new HashMap<>();
    private final Map<Life, Place> places = new HashMap<>();
    private long newestTerm;

    /**
     * Inspects a member after a turn and returns whether it is a newly observed leader. Reports nothing else if
     * checking is disabled.
     */
    public boolean look(Life life, boolean judges) {
        Leadership leadership = life.member().raft().leadership();
        if (judges && !life.member().health().standsIn()) judge(life, leadership);
        if (!leadership.local() || !leads(leadership.term(), life.member().id(), judges)) return false;
        // Until it learns that its removal is committed, it may win the votes of others (thesis §4.2.2).
        if (judges
                && life.member().membership().removed().contains(life.member().id())) {
            throw new Violation("membership", "host " + life.host().number() + " is elected after its removal");
        }
        return true;
    }

    private void judge(Life life, Leadership leadership) {
        Published now = life.member().published();
        Place before = places.get(life);
        // A database from an earlier run may be ahead of the start of the log. Until replay reaches its index, the
        // state belongs to a later entry.
        long floor = before == null ? life.member().database().backend().consistentIndex() : before.floor();
        Place here = new Place(now.appliedIndex(), now.kv().revision(), leadership.term(), floor);
        places.put(life, here);
        if (before != null
                && (here.index() < before.index()
                        || here.revision() < before.revision()
                        || here.term() < before.term())) {
            throw new Violation(NAME, "host " + life.host().number() + " went back from " + before + " to " + here);
        }
        // The founders' entries are the same in a restored cluster and on an empty member that is yet to be stopped.
        if (here.index() >= floor && now.appliedTerm() > 1 && (before == null || here.index() != before.index())) {
            agree(NAME, life, "entry", here.index(), new Applied(now.appliedTerm(), here.revision()), applied);
        }
    }

    /** Checks that an entry or a revision has led to the same on this member as on the first that got there. */
    static <T> void agree(String checker, Life life, String unit, long at, T here, Map<Long, T> known) {
        T other = known.putIfAbsent(at, here);
        if (other == null || other.equals(here)) return;
        throw new Violation(
                checker,
                unit + " " + at + " led to " + here + " on host " + life.host().number() + ", to " + other
                        + " elsewhere");
    }

    private boolean leads(long term, long member, boolean judges) {
        Long other = leaders.putIfAbsent(term, member);
        if (other != null) {
            if (judges && other != member) throw new Violation(NAME, "two leaders in term " + term);
            return false;
        }
        newestTerm = Math.max(newestTerm, term);
        return term == newestTerm;
    }

    /** Discards the state of a terminated process. */
    public void forget(Life life) {
        places.remove(life);
    }

    /** Checks the changes that a member has applied. */
    public void changed(Life life, List<EventBatch> batches) {
        for (EventBatch batch : batches) {
            if (batch.isEmpty()) continue;
            int hash = 1;
            for (Event event : batch.events()) {
                hash = 31 * hash + event.key().hashCode();
                hash = 31 * hash + event.keyValue().hashCode();
                hash = 31 * hash + (event.put() ? 1 : 0);
            }
            Change change = new Change(hash, batch.events().size());
            agree(NAME, life, "revision", batch.revision(), change, changes);
        }
    }
}
