package io.binnacle.member.consensus;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.backend.Backend;
import io.binnacle.backend.Checkpoint;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.member.apply.Applier;
import io.binnacle.member.apply.ApplyEvents;
import io.binnacle.member.apply.ConfChanges;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.Quota;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.apply.UnreadableEntry;
import io.binnacle.mvcc.CompactionJob;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.raft.Entry;
import io.binnacle.raft.Message;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.confchange.ConfChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;
import org.jctools.queues.varhandle.SpscVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The agent that applies committed entries in log order, publishes the state they lead to and then answers whoever
 * waits: nobody is told of a write that a reader could not see.
 *
 * <p>A turn takes one batch of entries, or one slice of maintenance. While the backend cannot take more uncommitted
 * bytes it takes no entry; reads and heartbeats go on.
 */
public final class ApplyLoop implements Agent, ApplyEvents {

    /** Batches that may wait here; the consensus agent gives out no more before. */
    static final int BATCHES_MAX = 64;

    private static final int TASKS_MAX = 1 << 16;

    /** Watches and other listeners; called by this agent once per batch, after the state was published. */
    public interface ChangeListener {

        /** For a member whose changes nobody hears of. */
        ChangeListener NONE = new ChangeListener() {
            @Override
            public void changed(List<EventBatch> batches) {
                // nobody listens
            }

            @Override
            public void replaced() {
                // nobody listens
            }
        };

        /** These changes can now be read; must not block. */
        void changed(List<EventBatch> batches);

        /** A newer state can be read, without word of the changes that led to it; must not block. */
        void replaced();
    }

    /** Where the state stands between two entries. */
    record Position(long index, long term, Membership.State members) {}

    /** What the loop asks of the rest of the member. */
    interface Upwards {
        /**
         * A batch is applied, or a snapshot taken over: the core is told, with the membership changes that were in it;
         * {@code then} runs when they are in force.
         */
        void applied(Message batch, List<ConfChange> changes, Runnable then);

        /** A large entry is being applied: who shares this thread and cannot wait takes a turn. */
        void turn() throws IOException;

        /** The database is over its quota. */
        void quotaExceeded();

        /** The cluster version is a new one. */
        void clusterVersionChanged(SemVer version);
    }

    private final Backend backend;
    private final Quota quota;
    private final int learnersMax;
    private final SnapshotInstall install;
    private final PendingCalls pending;
    private final RequestEnds ends;
    private final Clock clock;
    private final Queue<Message> batches = new SpscVarHandleArrayQueue<>(BATCHES_MAX);
    private final Queue<Runnable> tasks = new MpscVarHandleArrayQueue<>(TASKS_MAX);
    private final AppliedWaits waits = new AppliedWaits();
    private final List<Answer> answers = new ArrayList<>();
    /** Of changes of the membership, which the core is to put in force first. */
    private final List<Answer> changeAnswers = new ArrayList<>();

    private final PhysicalCompactions compactions;
    private final List<EventBatch> changes = new ArrayList<>();
    private final List<ConfChange> appliedChanges = new ArrayList<>();
    /** Entries up to here were applied to the database by an earlier run. */
    private long appliedBefore;

    private Replica replica;
    private MvccStore store;
    private Applier applier;
    private ConfChanges confChanges;
    private ApplyLoop.@Nullable Upwards upwards;
    private ChangeListener listener = ChangeListener.NONE;
    private Waker compactorWaker = () -> {};
    private @Nullable Snapshots snapshots;
    private @Nullable LeaseKeeper leaseKeeper;
    private long appliedIndex;
    private long appliedTerm;
    private boolean dirty = true;
    /** Of the file state that the published view stands on, or an older one. */
    private long fileStates;

    private volatile Published published;
    private volatile boolean closed;

    /** The state as restored; {@code appliedIndex} and {@code appliedTerm} are those of the log's beginning. */
    ApplyLoop(
            Backend backend,
            Replica replica,
            Quota quota,
            int learnersMax,
            SnapshotInstall install,
            PendingCalls pending,
            RequestEnds ends,
            Clock clock,
            long appliedIndex,
            long appliedTerm) {
        this.backend = backend;
        this.quota = quota;
        this.learnersMax = learnersMax;
        this.install = install;
        this.pending = pending;
        this.ends = ends;
        this.clock = clock;
        this.compactions = new PhysicalCompactions(backend, answer -> tell(answer, clock.nanoTime()));
        this.appliedBefore = backend.appliedIndex();
        this.appliedIndex = appliedIndex;
        this.appliedTerm = appliedTerm;
        this.replica = replica;
        this.store = replica.store();
        this.applier = applierOf(replica);
        this.confChanges = new ConfChanges(replica.membership(), backend, learnersMax);
        this.published = new Published(store.view(), replica.auth().view(), appliedIndex, appliedTerm, replica);
    }

    private Applier applierOf(Replica of) {
        of.store().betweenChanges(this::turnOfOthers);
        return new Applier(
                of.store(),
                new KvExecutor(of.store(), of.leases()),
                of.leases(),
                of.auth(),
                of.alarms(),
                of.membership(),
                quota,
                this);
    }

    /** In the middle of a transaction, which knows nothing of disks: {@link #doWork} tells of what fails as it was. */
    private void turnOfOthers() {
        try {
            if (upwards != null) upwards.turn();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Connects the loop before it runs. */
    void connect(Upwards up, Snapshots withSnapshots, LeaseKeeper withLeases) {
        this.upwards = up;
        this.snapshots = withSnapshots;
        this.leaseKeeper = withLeases;
    }

    /** Sets who hears of changes; before the loop runs. */
    public void listener(ChangeListener withChanges) {
        this.listener = withChanges;
    }

    /** The newest state. For any thread; hold its key-value part to read it. */
    public Published published() {
        return published;
    }

    /** Sets what wakes the store's compactor where that has a thread of its own; before the loop runs. */
    void compactorWaker(Waker waker) {
        this.compactorWaker = waker;
    }

    /** Where the state stands; for what {@link #execute} runs. */
    Position position() {
        return new Position(appliedIndex, appliedTerm, replica.membership().state());
    }

    /**
     * Whether the database is at that position: after a start it may be ahead, until the log is as far; for what
     * {@link #execute} runs.
     */
    boolean databaseIsThere() {
        return appliedIndex >= appliedBefore;
    }

    /** The database at that position; for what {@link #execute} runs. */
    Checkpoint checkpoint() {
        return backend.checkpoint();
    }

    /**
     * Hands over a batch of committed entries, or a stored snapshot; false if too many wait already. Consensus agent
     * only.
     */
    boolean offer(Message batch) {
        return batches.offer(batch);
    }

    /** Whether another batch may be offered. */
    boolean hasRoom() {
        return batches.size() < BATCHES_MAX - 2;
    }

    /**
     * Runs something on this agent between two batches, and publishes what it changed; false if too much waits, or it
     * ends. Any thread.
     */
    boolean execute(Runnable task) {
        return !closed && tasks.offer(task);
    }

    /**
     * Calls back once an entry is applied and published; false if too much waits, or this agent ends: then nobody is
     * called. Any thread.
     */
    boolean whenApplied(AppliedWait wait) {
        return waits.add(wait);
    }

    /** Whether there is no longer a state that could be held. Any thread. */
    boolean closed() {
        return closed;
    }

    /**
     * Whether a snapshot is still to be written; begins it if one was asked for while another was under way. On this
     * agent only.
     */
    boolean snapshotPending() {
        if (snapshots == null) return false;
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
        if (install.underWay()) {
            SnapshotInstall.Result result = install.poll();
            if (result == null) return work; // nothing of the state is this agent's meanwhile
            takeOver(result);
            work++;
        }
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
            dirty = true;
            work++;
        }
        Message batch = backend.full() ? null : batches.poll();
        if (batch != null && batch.snapshot() != null) {
            install.begin(batch);
            answerAll();
            return work + 1;
        }
        if (batch != null) {
            try {
                for (Entry entry : batch.entries()) apply(entry);
            } catch (UncheckedIOException failed) {
                throw failed.getCause();
            }
            install.reached(appliedIndex);
            work += batch.entries().size() + 1;
        }
        long began = store.maintenanceDue() ? clock.nanoTime() : 0;
        int maintained = store.maintain();
        if (maintained > 0) {
            if (began != 0) store.counts().paused(clock.nanoTime() - began);
            backend.maintained();
            dirty = true;
        }
        if (leaseKeeper != null) work += leaseKeeper.doWork(appliedTerm);
        // else an idle member would hold the pages of an old state
        if (backend.fileStates() != fileStates) dirty = true;
        if (dirty) publish(maintained > 0);
        answerAll();
        compactions.commit();
        if (batch != null && upwards != null) {
            upwards.applied(batch, List.copyOf(appliedChanges), changeAnswers());
            appliedChanges.clear();
            if (snapshots != null) snapshots.maybeTrigger(position());
        }
        return work + maintained;
    }

    @Override
    public long nextDeadlineNanos() {
        return leaseKeeper == null || install.underWay() ? Long.MAX_VALUE : leaseKeeper.nextDeadlineNanos();
    }

    /** The received database is the state from now on: readers see all of it at once. */
    private void takeOver(SnapshotInstall.Result result) throws Exception {
        if (result.failure() != null) throw result.failure();
        Replica old = replica;
        replica = Check.present(result.replica());
        replica.auth().keepLogins(old.auth());
        store = replica.store();
        applier = applierOf(replica);
        confChanges = new ConfChanges(replica.membership(), backend, learnersMax);
        Snapshot snapshot = Check.present(result.batch().snapshot());
        appliedIndex = snapshot.index();
        appliedTerm = snapshot.term();
        appliedBefore = backend.appliedIndex();
        publish(store.scanDue());
        old.leases().demote(); // whoever waits for one of its leases asks again
        listener.replaced();
        compactions.replaced();
        if (snapshots != null) snapshots.taken(appliedIndex);
        answerAll();
        if (upwards != null) upwards.applied(result.batch(), List.of(), changeAnswers());
    }

    private void apply(Entry entry) {
        Check.that(entry.index() == appliedIndex + 1, "entry %d after %d", entry.index(), appliedIndex);
        appliedIndex = entry.index();
        appliedTerm = entry.term();
        dirty = true;
        boolean first = entry.index() > appliedBefore;
        if (entry.changesMembership()) {
            if (first) appliedChanges.add(applyChange(entry));
        } else if (first && entry.dataBytes() > 0) {
            applyRequest(entry);
        }
        if (first) backend.entryApplied(entry.index(), entry.term());
    }

    /** Tells those whose changes of the membership are applied. */
    private Runnable changeAnswers() {
        List<Answer> now = List.copyOf(changeAnswers);
        changeAnswers.clear();
        return () -> now.forEach(Answer::tell);
    }

    private ConfChange applyChange(Entry entry) {
        ConfChanges.Applied applied = confChanges.apply(entry.index(), entry.data());
        Proposal waiting = pending.take(applied.requestId());
        if (waiting != null) changeAnswers.add(new Answer(waiting, RaftRequest.Kind.NONE, applied.outcome()));
        return applied.change();
    }

    private void applyRequest(Entry entry) {
        RaftRequest request = decode(entry.index(), Check.present(entry.data()));
        Proposal waiting = pending.take(request.requestId());
        long began = clock.nanoTime();
        Applier.Applied applied = applier.apply(entry.index(), request, waiting != null, began);
        ends.applied(request, applied.outcome(), clock.nanoTime() - began);
        if (waiting == null) return;
        Answer answer = new Answer(waiting, request.kind(), applied.outcome());
        CompactionJob physical = applied.physical();
        if (physical == null) {
            answers.add(answer);
        } else if (!compactions.add(answer, physical)) {
            answers.add(answer.with(Refusal.TOO_MANY_REQUESTS));
        }
    }

    private static RaftRequest decode(long index, Bytes data) {
        try {
            return RaftRequest.decode(data);
        } catch (ProtoFormatException malformed) {
            throw new UnreadableEntry(index, malformed.getMessage(), malformed);
        }
    }

    private void publish(boolean sliced) {
        dirty = false;
        fileStates = backend.fileStates(); // before the view is taken: one commit too few is made good by the next turn
        Published before = published;
        published = new Published(store.view(), replica.auth().view(), appliedIndex, appliedTerm, replica);
        boolean begun = before.kv().compactRevision() < published.kv().compactRevision();
        before.kv().release();
        if ((begun || sliced) && store.scanDue()) compactorWaker.wake(); // it reads the view that was just published
        if (!changes.isEmpty()) {
            listener.changed(List.copyOf(changes));
            changes.clear();
        }
    }

    private void tell(Answer answer, long nowNanos) {
        answer.tell();
        ends.answered(answer.proposal(), answer.kind(), nowNanos);
    }

    private void answerAll() {
        if (!answers.isEmpty()) {
            long now = clock.nanoTime();
            for (Answer answer : answers) tell(answer, now);
            answers.clear();
        }
        waits.release(appliedIndex);
    }

    @Override
    public void changed(EventBatch batch) {
        changes.add(batch);
    }

    @Override
    public void quotaExceeded() {
        if (upwards != null) upwards.quotaExceeded();
    }

    @Override
    public void snapshotNeeded() {
        if (snapshots != null) snapshots.force();
    }

    @Override
    public void clusterVersionChanged(SemVer version) {
        if (upwards != null) upwards.clusterVersionChanged(version);
    }

    /** Answers all that wait; a turn that failed may have left some whose entries were applied. */
    @Override
    public void onClose() {
        closed = true;
        for (Answer answer : answers) answer.with(Refusal.STOPPED).tell();
        for (Answer answer : changeAnswers) answer.with(Refusal.STOPPED).tell();
        answers.clear();
        changeAnswers.clear();
        compactions.close();
        waits.close();
        tasks.clear();
        published.kv().release();
    }

    /** How much waits here for an answer or a turn. This agent only. */
    int waiting() {
        return batches.size()
                + tasks.size()
                + answers.size()
                + changeAnswers.size()
                + compactions.size()
                + waits.size();
    }
}
