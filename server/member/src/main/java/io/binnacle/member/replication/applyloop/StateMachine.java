package io.binnacle.member.replication.applyloop;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.backend.Backend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.snapshots.AppliedPosition;
import io.binnacle.member.replication.snapshots.Replica;
import io.binnacle.member.replication.snapshots.StartState;
import io.binnacle.member.state.commands.Applier;
import io.binnacle.member.state.commands.ApplyEvents;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.ConfChanges;
import io.binnacle.member.state.commands.EntryObserver;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.member.state.commands.RecordsHash;
import io.binnacle.member.state.commands.UnreadableEntry;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.confchange.ConfChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds the replica, which is this member's copy of the replicated state, and its position in the log. Applies each
 * entry exactly once, in order. Part of the apply agent.
 */
public final class StateMachine {

    /** Other work to run in the middle of a large entry. It must not use the store. */
    @FunctionalInterface
    interface Interlude {
        void run() throws IOException;
    }

    /** The configured limits that entries are checked against. */
    public record Rules(Quota quota, int learnersMax) {}

    private final Backend backend;
    private final Rules rules;
    private final Replies replies;
    private final ApplyEvents events;
    private final Clock clock;
    private final Interlude interlude;
    private final List<ConfChange> appliedChanges = new ArrayList<>();
    /** Entries up to this index were applied to the database by an earlier run. */
    private long appliedBefore;

    private EntryObserver[] observers = {};
    private Replica replica;
    private MvccStore store;
    private Applier applier;
    private ConfChanges confChanges;
    private RecordsHash records;
    private long appliedIndex;
    private long appliedTerm;

    StateMachine(
            Backend backend,
            Replica replica,
            AppliedPosition from,
            Rules rules,
            Replies replies,
            ApplyEvents events,
            Clock clock,
            Interlude interlude) {
        this.backend = backend;
        this.rules = rules;
        this.replies = replies;
        this.events = events;
        this.clock = clock;
        this.interlude = interlude;
        load(replica, from.index(), from.term());
    }

    private void load(Replica next, long index, long term) {
        replica = next;
        store = next.store();
        next.store().betweenChanges(this::turnOfOthers);
        next.store().onColdValue(read -> DiskWait.await(read, this::turnOfOthers));
        applier = new Applier(
                next.store(),
                new KvExecutor(next.store(), next.leases(), observers),
                next.leases(),
                next.auth(),
                next.alarms(),
                next.membership(),
                rules.quota(),
                events);
        confChanges = new ConfChanges(next.membership(), backend, rules.learnersMax());
        appliedIndex = index;
        appliedTerm = term;
        appliedBefore = backend.appliedIndex();
        records = new RecordsHash(next.auth(), next.leases(), next.membership(), Math.max(index, appliedBefore));
    }

    /**
     * Continues from an installed snapshot and returns the previous replica. After a crash, etcd may send a database
     * that is ahead of its snapshot. The entries in between are skipped, so their membership changes count as applied
     * now.
     */
    Replica replace(Replica next, Snapshot snapshot) {
        Replica old = replica;
        next.auth().keepLogins(old.auth());
        load(next, snapshot.index(), snapshot.term());
        if (!replayed())
            appliedChanges.addAll(
                    StartState.changes(snapshot.confState(), next.membership().state()));
        return old;
    }

    void observe(EntryObserver next) {
        observers = Arrays.copyOf(observers, observers.length + 1);
        observers[observers.length - 1] = next;
        load(replica, appliedIndex, appliedTerm);
    }

    EntryObserver[] observers() {
        return observers;
    }

    MvccStore store() {
        return store;
    }

    long appliedIndex() {
        return appliedIndex;
    }

    long appliedTerm() {
        return appliedTerm;
    }

    AppliedPosition position() {
        return new AppliedPosition(
                appliedIndex, appliedTerm, replica.membership().state());
    }

    /** Whether log replay has reached the last entry that the database already contained. */
    boolean replayed() {
        return appliedIndex >= appliedBefore;
    }

    /** Captures the current state for readers. The caller must release its key-value view. */
    Published capture() {
        return new Published(store.view(), replica.auth().view(), appliedIndex, appliedTerm, replica, records);
    }

    /** Returns the membership changes applied since the last call. */
    List<ConfChange> takeChanges() {
        List<ConfChange> taken = List.copyOf(appliedChanges);
        appliedChanges.clear();
        return taken;
    }

    /**
     * Applies consecutive committed entries until the backend or the replies are full. A small entry can write or
     * return large values.
     *
     * @return the position in the slice at which to resume, or its size
     */
    int applyFrom(EntrySlice entries, int from) throws IOException {
        try {
            int at = from;
            while (at < entries.size() && !backend.full() && !replies.full()) apply(entries.get(at++));
            return at;
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    /** Runs inside a transaction, which cannot throw I/O exceptions; {@link #applyFrom} unwraps them. */
    private void turnOfOthers() {
        try {
            interlude.run();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void apply(Entry entry) {
        Check.that(entry.index() == appliedIndex + 1, "entry %d after %d", entry.index(), appliedIndex);
        appliedIndex = entry.index();
        appliedTerm = entry.term();
        boolean first = entry.index() > appliedBefore;
        if (entry.changesMembership()) {
            if (first) appliedChanges.add(applyChange(entry));
        } else if (first && entry.dataBytes() > 0) {
            applyRequest(entry);
        } else if (first) {
            for (EntryObserver each : observers) each.begins(entry.index());
        }
        if (first) backend.entryApplied(entry.index(), entry.term());
        records.applied(entry.index());
    }

    private ConfChange applyChange(Entry entry) {
        for (EntryObserver each : observers) each.begins(entry.index());
        ConfChanges.Applied applied = confChanges.apply(entry.index(), entry.data());
        replies.changed(applied);
        for (EntryObserver each : observers) each.applied(applied);
        return applied.change();
    }

    private void applyRequest(Entry entry) {
        for (EntryObserver each : observers) each.begins(entry.index());
        RaftRequest request = decode(entry.index(), Check.present(entry.data()));
        Proposal waiting = replies.claim(request);
        long began = clock.nanoTime();
        Applier.Applied applied = applier.apply(entry.index(), request, waiting != null, began);
        replies.applied(request, waiting, applied, clock.nanoTime() - began);
        Completion caller = waiting == null ? null : waiting.completion();
        for (EntryObserver each : observers) each.applied(request, applied.outcome(), caller);
    }

    private static RaftRequest decode(long index, Bytes data) {
        try {
            return RaftRequest.decode(data);
        } catch (ProtoFormatException malformed) {
            throw new UnreadableEntry(index, malformed.getMessage(), malformed);
        }
    }
}
