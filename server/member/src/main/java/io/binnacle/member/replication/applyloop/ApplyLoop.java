package io.binnacle.member.replication.applyloop;

import io.binnacle.api.kv.Txn;
import io.binnacle.backend.Backend;
import io.binnacle.backend.Checkpoint;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.snapshots.AppliedPosition;
import io.binnacle.member.replication.snapshots.Replica;
import io.binnacle.member.replication.snapshots.SnapshotInstall;
import io.binnacle.member.replication.snapshots.Snapshots;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.state.commands.ApplyEvents;
import io.binnacle.member.state.commands.EntryObserver;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.raft.Message;
import io.binnacle.raft.confchange.ConfChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.jctools.queues.varhandle.SpscVarHandleArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent that applies committed entries in log order, publishes the resulting state and only then responds to
 * callers, so a write is never acknowledged before readers can see it.
 *
 * <p>Each duty cycle handles up to one batch of entries and one slice of maintenance. While the backend is at its
 * limit of uncommitted bytes, no entries are applied; reads and heartbeats continue.
 */
public final class ApplyLoop implements Agent, ApplyEvents {

    /** Maximum queued batches. The consensus agent holds back further ones until there is space. */
    public static final int BATCHES_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(ApplyLoop.class);
    /** Only a bound, far above what waits in real use. A further task is refused. */
    private static final int TASKS_MAX = 1 << 16;

    /** The member around the loop. Called on the loop's thread. */
    public interface Owner {
        /** Takes a batch that was applied or installed. {@code then} must run once its changes of membership hold. */
        void applied(Message batch, List<ConfChange> changes, Runnable then);

        /** Raises the NOSPACE alarm. */
        void quotaExceeded();

        /** Runs the agents that cannot wait for a large entry to end. */
        void turnWithinEntry() throws IOException;

        /** Wakes the thread that scans for a compaction. */
        void wakeCompactor();

        /** Starts, stops or continues the expiry of leases, and returns the amount of work done. */
        int expireLeases(long appliedTerm);

        /** When {@link #expireLeases} is due again. */
        long nextExpiryNanos();
    }

    private final Backend backend;
    private final StateMachine machine;
    private final Replies replies;
    private final SnapshotInstall install;
    private final Snapshots snapshots;

    private final Owner owner;
    private final MemberListener listener;
    private final Clock clock;
    private final Queue<Message> batches = new SpscVarHandleArrayQueue<>(BATCHES_MAX);
    private final Queue<Runnable> tasks = new MpscVarHandleArrayQueue<>(TASKS_MAX);
    private final AppliedWaits waits = new AppliedWaits();

    private final List<EventBatch> changes = new ArrayList<>();

    /** How many entries of the oldest batch are applied. */
    private int batchApplied;

    private boolean dirty = true;
    /** The file state counter behind the published view, or an earlier value. */
    private long fileStates;

    private volatile Published published;
    private volatile boolean closed;

    /** Starts from a restored replica and applies the entries after {@code from}. */
    public ApplyLoop(
            Backend backend,
            Replica replica,
            AppliedPosition from,
            StateMachine.Rules rules,
            SnapshotInstall install,
            Replies replies,
            Snapshots snapshots,
            Owner owner,
            MemberListener listener,
            Clock clock) {
        this.backend = backend;
        this.install = install;
        this.replies = replies;
        this.snapshots = snapshots;

        this.owner = owner;
        this.listener = listener;
        this.clock = clock;
        this.machine = new StateMachine(backend, replica, from, rules, replies, this, clock, owner::turnWithinEntry);
        this.published = capture();
    }

    private Published capture() {
        Published state = machine.capture();
        // A received database brings about as many leases again, which its reading does not report.
        install.room().held(state.kv().index().heapBytes() + 2 * state.leases().heapBytes());
        return state;
    }

    /** The latest state. Thread-safe; acquire its key-value view before reading it. */
    public Published published() {
        return published;
    }

    /** The current position. Call only from a task run by {@link #execute}. */
    public AppliedPosition position() {
        return machine.position();
    }

    /**
     * Whether the database is at the current position. After a restart it may be ahead until log replay catches up.
     * Call only from a task run by {@link #execute}.
     */
    public boolean databaseIsThere() {
        return machine.replayed();
    }

    /** Checkpoints the database at the current position. Call only from a task run by {@link #execute}. */
    public Checkpoint checkpoint() {
        return backend.checkpoint();
    }

    /**
     * Queues a batch of committed entries or a stored snapshot. Returns false if the queue is full. Consensus agent
     * only.
     */
    public boolean offer(Message batch) {
        return batches.offer(batch);
    }

    /** Adds an observer of the entries. Call before the agent runs. */
    public void observe(EntryObserver observer) {
        machine.observe(observer);
    }

    public boolean hasRoom() {
        return batches.size() < BATCHES_MAX - 2;
    }

    /**
     * Runs a task on this agent between entries and publishes its changes. Returns false if the queue is full or the
     * agent is stopping. Thread-safe.
     */
    public boolean execute(Runnable task) {
        return !closed && tasks.offer(task);
    }

    /**
     * Calls back once an entry is applied and published. Returns false, without invoking a callback, if the queue is
     * full or the agent is stopping. Thread-safe.
     */
    public boolean whenApplied(AppliedWait wait) {
        return waits.add(wait);
    }

    /** Whether the loop is closed, so that its state can no longer be acquired. Thread-safe. */
    public boolean closed() {
        return closed;
    }

    /**
     * Whether a snapshot has yet to be written. Also starts one that was requested while another was in progress. Apply
     * agent only.
     */
    public boolean snapshotPending() {
        snapshots.maybeTrigger(position());
        return snapshots.pending();
    }

    @Override
    public String name() {
        return "apply";
    }

    @Override
    public int doWork() throws Exception {
        int work = waits.take(published.appliedIndex());
        if (!waits.isEmpty()) waits.expire(clock.nanoTime());
        if (replies.unread().keepsViews()) replies.unread().releaseViews(clock.nanoTime());
        if (install.underWay()) {
            SnapshotInstall.Result result = install.poll();
            if (result == null) return work; // the install owns the state until it finishes
            takeOver(result);
            work++;
        }
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
            dirty = true;
            work++;
        }
        Message batch = backend.full() ? null : batches.peek();
        if (batch != null && batch.snapshot() != null) {
            install.begin(batches.remove());
            answerAll();
            return work + 1;
        }
        if (batch != null) {
            int from = batchApplied;
            batchApplied = machine.applyFrom(batch.entries(), from);
            dirty = true;
            install.reached(machine.appliedIndex());
            work += batchApplied - from + 1;
        }
        MvccStore store = machine.store();
        long began = store.maintenanceDue() ? clock.nanoTime() : 0;
        int maintained = store.maintain();
        if (maintained > 0) {
            if (began != 0) store.counts().paused(clock.nanoTime() - began);
            backend.maintained();
            dirty = true;
        }
        work += owner.expireLeases(machine.appliedTerm());
        published.auth().tokens().expire(clock.nanoTime());
        // otherwise an idle member would pin an old state's pages
        if (backend.fileStates() != fileStates) dirty = true;
        if (dirty) publish(maintained > 0);
        answerAll();
        replies.compactions().commit();
        if (batch != null && batchApplied == batch.entries().size()) {
            batchApplied = 0;
            owner.applied(batches.remove(), machine.takeChanges(), replies.takeChangeAnswers());
            snapshots.maybeTrigger(position());
        }
        return work + maintained;
    }

    @Override
    public long nextDeadlineNanos() {
        return Math.min(
                install.underWay() ? Long.MAX_VALUE : owner.nextExpiryNanos(),
                replies.unread().nextDeadlineNanos());
    }

    /** Switches to the received database. Readers see the change atomically. */
    private void takeOver(SnapshotInstall.Result result) throws Exception {
        if (result.failure() != null) throw result.failure();
        replies.unread().keep(published.kv(), clock.nanoTime());
        Replica old = machine.replace(
                Check.present(result.replica()), Check.present(result.batch().snapshot()));
        publish(machine.store().scanDue());
        old.leases().demote(); // callers waiting on its leases will retry
        listener.replaced();
        replies.compactions().replaced();
        snapshots.taken(machine.appliedIndex());
        answerAll();
        owner.applied(result.batch(), machine.takeChanges(), replies.takeChangeAnswers());
    }

    private void publish(boolean sliced) {
        dirty = false;
        fileStates = backend.fileStates(); // read before taking the view; the next cycle picks up a missed commit
        Published before = published;
        published = capture();
        boolean begun = before.kv().compactRevision() < published.kv().compactRevision();
        before.kv().release();
        // it reads the view that was just published
        if ((begun || sliced) && machine.store().scanDue()) owner.wakeCompactor();
        if (!changes.isEmpty()) {
            listener.changed(List.copyOf(changes));
            changes.clear();
        }
    }

    private void answerAll() {
        replies.send();
        waits.release(machine.appliedIndex());
    }

    @Override
    public void decoded(Txn txn) {
        for (EntryObserver each : machine.observers()) each.decoded(txn);
    }

    @Override
    public void changed(EventBatch batch) {
        changes.add(batch);
        for (EntryObserver each : machine.observers()) each.changed(batch);
    }

    @Override
    public void compacting(MvccStore store) {
        MvccView before = store.privateView();
        replies.unread().keep(before, clock.nanoTime());
        before.release();
        listener.compacting(store);
    }

    @Override
    public void quotaExceeded() {
        owner.quotaExceeded();
    }

    @Override
    public void snapshotNeeded() {
        snapshots.force();
    }

    @Override
    public void clusterVersionChanged(SemVer version) {
        LOG.atInfo().addKeyValue("cluster-version", version.majorMinor()).log("enabled capabilities for version");
    }

    /**
     * Responds to all waiting callers, including any that a failed duty cycle left behind after applying their entries.
     */
    @Override
    public void onClose() {
        closed = true;
        replies.close();
        waits.close();
        tasks.clear();
        published.kv().release();
    }

    /** The number of queued work items and pending responses. Apply agent only. */
    public int waiting() {
        return batches.size() + tasks.size() + replies.size() + waits.size();
    }
}
