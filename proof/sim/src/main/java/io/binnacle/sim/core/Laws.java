package io.binnacle.sim.core;

import io.binnacle.base.Bytes;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.HardState;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.ReadState;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * The safety properties of thesis figure 3.2, and the rules of durability that they rest on. Every {@link Driver} of a
 * group reports each step here. A broken law throws a {@link Violation}.
 */
final class Laws {

    private record Place(long term, long index) {}

    private record Stored(Entry entry, long termBefore) {}

    private record Ballot(long term, long voter) {}

    /** A state, and a term by which its entry was committed. */
    private record Applied(State state, long byTerm) {}

    private final List<Machine> machines;
    private final Map<Long, Long> leaderOfTerm = new HashMap<>();
    private final Map<Ballot, Long> votes = new HashMap<>();
    private final Map<Place, Stored> stored = new HashMap<>();
    /** By index. All members pass through the same states, so each is kept once. */
    private final List<Applied> history = new ArrayList<>(List.of(new Applied(State.EMPTY, 0)));

    private final Map<Bytes, Long> readsWantAtLeast = new HashMap<>();
    private final Map<Long, Long> committedByLeader = new HashMap<>();
    private long committedMax;
    private int readsAnswered;

    Laws(List<Machine> machines) {
        this.machines = machines;
    }

    /** A quorum of the voters of two changes ago need not meet one of today's, thesis §4.1. */
    void started(RaftNode node, Disk disk) {
        if (!node.confState().voters().contains(node.id())) return;
        EntrySlice open = disk.read(node.committed() + 1, Long.MAX_VALUE);
        if (open.stream().filter(Entry::changesMembership).count() > 1) {
            throw new Violation("changes", "voter " + node.id() + " starts with two changes above its commit index");
        }
    }

    /** Election safety and leader completeness. */
    void elected(RaftNode node, MemoryStorage log) {
        if (leaderOfTerm.put(node.term(), node.id()) != null) {
            throw new Violation("election safety", "term " + node.term() + " has a second leader, " + node.id());
        }
        for (long index = log.firstIndex(); index < history.size(); index++) {
            Applied known = history.get((int) index);
            Entry entry = known.state().entry();
            if (known.byTerm() < node.term() && log.term(index) != entry.term()) {
                throw new Violation("leader completeness", "leader " + node.id() + " lacks " + entry);
            }
        }
    }

    /** A leader commits an entry of its own term, once the disks of a quorum have it. */
    void committed(RaftNode leader) {
        long index = leader.committed();
        committedMax = Math.max(committedMax, index);
        committedByLeader.put(leader.id(), index);
        if (!isQuorum(leader.confState(), id -> machines.get((int) id - 1).disk.holds(index, leader.term()))) {
            throw new Violation(
                    "commitment", "leader " + leader.id() + " commits entry " + index + " without a quorum");
        }
    }

    /** A member votes once in a term, and its disk has whatever a message promises. */
    void sent(Message message, Disk disk) {
        if (message.reject()) return;
        HardState hard = disk.synced();
        boolean kept = true;
        if (message.type() == MessageType.APP_RESP) {
            kept = message.index() <= disk.lastIndex();
        } else if (message.type() == MessageType.VOTE || message.type() == MessageType.VOTE_RESP) {
            long chosen = message.type() == MessageType.VOTE ? message.from() : message.to();
            Long before = votes.put(new Ballot(message.term(), message.from()), chosen);
            if (before != null && before != chosen) throw new Violation("one vote", "a second one in " + message);
            kept = hard.term() == message.term() && hard.vote() == chosen;
        }
        if (!kept && hard.term() <= message.term()) {
            throw new Violation("promises", "the disk has " + hard + " and does not back " + message);
        }
    }

    /** Log matching: the same index and term imply the same entry and the same predecessor. */
    void stored(long id, EntrySlice entries, MemoryStorage log) {
        for (Entry entry : entries) {
            Stored here = new Stored(entry, log.term(entry.index() - 1));
            Stored known = stored.putIfAbsent(new Place(entry.term(), entry.index()), here);
            if (known != null && !known.equals(here)) {
                throw new Violation("log matching", "member " + id + " has " + here + ", another " + known);
            }
        }
    }

    /** State machine safety. Returns the state after the entry. */
    State applied(RaftNode node, Disk disk, State before, Entry entry) {
        if (entry.index() != before.entry().index() + 1) {
            throw new Violation(
                    "state machine", "member " + node.id() + " applies " + entry + " after " + before.entry());
        }
        if (entry.index() == history.size()) history.add(new Applied(before.after(entry), node.term()));
        State after = stateAt(entry.index());
        if (!after.entry().equals(entry)) {
            throw new Violation(
                    "state machine", "member " + node.id() + " applies " + entry + ", not " + after.entry());
        }
        if (entry.changesMembership() && disk.synced().commit() < entry.index()) {
            throw new Violation("changes", "member " + node.id() + " applies one whose commit is not on its disk");
        }
        return after;
    }

    /** Returns the state that a snapshot holds, which must be one of the history. */
    State installed(long id, Snapshot snapshot) {
        State state = stateAt(snapshot.index());
        if (!state.snapshot().equals(snapshot)) {
            throw new Violation("state machine", "member " + id + " installs " + snapshot + ", not " + state);
        }
        return state;
    }

    /** A member that has applied all it knows to be committed counts the voters of its state machine. */
    void caughtUp(RaftNode node, State state) {
        if (state.entry().index() == node.committed() && !state.members().isEquivalentTo(node.confState())) {
            throw new Violation(
                    "changes",
                    "member " + node.id() + " has applied " + state.members() + ", but counts " + node.confState());
        }
    }

    /** Returns the context of a new read, which must see everything that any member has committed by now. */
    Bytes asked() {
        Bytes context = Bytes.utf8("r" + readsWantAtLeast.size());
        readsWantAtLeast.put(context, committedMax);
        return context;
    }

    void answered(long id, ReadState read) {
        Long least = readsWantAtLeast.get(read.context());
        if (least == null || read.index() < least) {
            throw new Violation(
                    "reads", "member " + id + " reads at " + read.index() + ", but " + least + " was committed");
        }
        readsAnswered++;
    }

    /** The last index that this member has committed as a leader, or 0. */
    long committedBy(long id) {
        return committedByLeader.getOrDefault(id, 0L);
    }

    int readsAnswered() {
        return readsAnswered;
    }

    State stateAt(long index) {
        return history.get((int) index).state();
    }

    /** The last state that any member has reached. */
    State latest() {
        return history.getLast().state();
    }

    /** Whether the chosen members are a majority of the voters, in both halves of a joint configuration. */
    static boolean isQuorum(ConfState members, LongPredicate chosen) {
        return isMajority(members.voters(), chosen)
                && (members.votersOutgoing().isEmpty() || isMajority(members.votersOutgoing(), chosen));
    }

    private static boolean isMajority(List<Long> voters, LongPredicate chosen) {
        int count = 0;
        for (long voter : voters) count += chosen.test(voter) ? 1 : 0;
        return 2 * count > voters.size();
    }
}
