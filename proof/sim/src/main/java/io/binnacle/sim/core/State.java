package io.binnacle.sim.core;

import io.binnacle.base.Bytes;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.Entry;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.confchange.Changer;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.raft.tracker.Tracker;
import io.binnacle.sim.world.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine after an entry.
 *
 * @param change the entry's change, or null if it has none or that is refused
 * @param changedAt the index of the last change that took effect
 * @param removed a bit for each member that is removed for good. A joint change, which the product never makes, lets
 *     its members return
 */
record State(Entry entry, @Nullable MembershipChange change, ConfState members, long changedAt, int removed) {

    static final State EMPTY = new State(Entry.proposed(null), null, ConfState.EMPTY, 0, 0);

    State after(Entry next) {
        MembershipChange wanted = next.changesMembership() ? MembershipChange.of(next.type(), next.data()) : null;
        if (wanted == null || (wanted instanceof ConfChange one && !accepts(one))) {
            return new State(next, null, members, changedAt, removed);
        }
        ConfState changed = changed(wanted);
        int gone = wanted instanceof ConfChange one && !changed.contains(one.nodeId()) ? 1 << one.nodeId() : 0;
        return new State(next, wanted, changed, next.index(), removed | gone);
    }

    /** The rules of {@code Membership}. To add a learner as a voter is to promote it. */
    private boolean accepts(ConfChange one) {
        long id = one.nodeId();
        return !hasRemoved(id)
                && switch (one.type()) {
                    case ADD_NODE -> !members.voters().contains(id);
                    case ADD_LEARNER_NODE -> !members.contains(id);
                    case REMOVE_NODE ->
                        members.contains(id) && !members.voters().equals(List.of(id));
                    case UPDATE_NODE -> members.contains(id);
                };
    }

    private ConfState changed(MembershipChange wanted) {
        Tracker tracker = new Tracker(1, 1);
        Changer.Changed before = Changer.restore(tracker, 0, members);
        tracker.switchTo(before.configuration(), before.progress());
        try {
            return new Changer(tracker, 0).change(wanted.asV2()).configuration().confState();
        } catch (IllegalArgumentException refused) {
            throw new Violation("changes", "one is committed, but " + refused.getMessage());
        }
    }

    boolean hasRemoved(long id) {
        return (removed >> id & 1) != 0;
    }

    Snapshot snapshot() {
        return new Snapshot(members, entry.index(), entry.term(), Bytes.utf8("db" + entry.index()));
    }
}
