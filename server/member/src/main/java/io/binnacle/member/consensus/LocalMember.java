package io.binnacle.member.consensus;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.membershippb.Attributes;
import io.binnacle.backend.Backend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.command.GoDuration;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.Clock;
import io.binnacle.io.Offload;
import io.binnacle.io.Waker;
import io.binnacle.member.apply.Alarms;
import io.binnacle.member.apply.AuthView;
import io.binnacle.member.apply.Completion;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Leases;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.MemberCounts;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Quota;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.apply.SlowRequests;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.raft.Message;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.Status;
import io.binnacle.wal.SegmentPipeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member as seen by services, health checks and metrics. Assembled by {@link MemberStart} and driven by its agents.
 * Thread-safe unless noted otherwise.
 */
public final class LocalMember {

    private static final Logger LOG = LoggerFactory.getLogger(LocalMember.class);
    /** The share of the database's checkpoint limit available to clients; the rest is reserved for the member. */
    private static final int CLIENT_CHECKPOINTS_MAX = 32;

    private final long id;
    private final long clusterId;
    private final MemberSetup setup;
    private final MemberParts parts;
    private final Agent logFiles;
    private final Waker waker;
    private final Runnable meanwhile;
    private final Proposals proposals;
    private final Publication publication;
    private final Quota quota;
    private final List<Consumer<Leadership>> leadershipListeners = new ArrayList<>();
    private final CountDownLatch ready = new CountDownLatch(1);
    private final Semaphore clientCheckpoints = new Semaphore(CLIENT_CHECKPOINTS_MAX);
    private volatile boolean closed;

    LocalMember(
            long id,
            long clusterId,
            MemberSetup setup,
            MemberParts parts,
            Waker waker,
            long wallMillis,
            Runnable meanwhile) {
        this.id = id;
        this.clusterId = clusterId;
        this.setup = setup;
        this.parts = parts;
        this.logFiles = new AgentGroup("wal-files", List.of(parts.segmentPipeline(), parts.purge()));
        this.waker = waker;
        this.meanwhile = meanwhile;
        this.proposals = new Proposals(
                parts.consensus(), new RequestIds(id, wallMillis), parts.clock(), waker, setup.requestTimeoutNanos());
        this.publication = new Publication(this);
        this.quota = parts.quota();
        parts.consensus().connect(this::leadershipChanged);
        parts.logWriter().connect(parts.consensus());
        LeaseKeeper keeper = new LeaseKeeper(
                this::leases, parts.clock(), parts.consensus(), this::revokeExpired, setup.electionNanos());
        parts.apply().connect(new FromApply(), parts.snapshots(), keeper);
    }

    /** The member id, unsigned. */
    public long id() {
        return id;
    }

    /** The cluster's id, unsigned. */
    public long clusterId() {
        return clusterId;
    }

    /** The member's configuration. */
    public MemberSetup setup() {
        return setup;
    }

    /** The consensus agent, for its publicly readable state. */
    public Consensus consensus() {
        return parts.consensus();
    }

    /** The latest published state. */
    public Published published() {
        return parts.apply().published();
    }

    /** A response header for the current state. */
    public ResponseHeader header() {
        Published now = published();
        return new ResponseHeader(clusterId, id, now.kv().revision(), now.appliedTerm());
    }

    /** Submits proposals to the Raft log. */
    public Proposals proposals() {
        return proposals;
    }

    /** All leases. */
    public Leases leases() {
        return published().replica().leases();
    }

    /** Active alarms. */
    public Alarms alarms() {
        return published().replica().alarms();
    }

    /** Members, versions and downgrade state. */
    public Membership.State membership() {
        return published().membership();
    }

    /** The database size quota. */
    public Quota quota() {
        return quota;
    }

    /** The database. Use only its thread-safe methods. */
    public Backend backend() {
        return parts.backend();
    }

    /** Starts shrinking the database as far as possible. The member keeps serving in the meantime. */
    public DefragmentJob defragment() {
        return Defragmentation.begin(parts.backend(), DataDirectory.db(setup().dataDir()), clock());
    }

    /** The member's activity counters. */
    public MemberCounts counts() {
        return parts.counts();
    }

    /** The slow request log. */
    public SlowRequests slow() {
        return parts.slow();
    }

    /** Whether a received snapshot is being installed. */
    public boolean installsSnapshot() {
        return parts.install().underWay();
    }

    /** The store. Use only its thread-safe methods. */
    public MvccStore store() {
        return published().replica().store();
    }

    /** The clock shared by the member's agents. */
    public Clock clock() {
        return parts.clock();
    }

    /** The storage version in the latest published state. As in etcd, {@code 3.5.0} if none is recorded. */
    public SemVer storageVersion() {
        Published now = hold();
        try {
            SemVer version = StorageVersion.of(now.kv().backend());
            return version == null ? new SemVer(3, 5, 0) : version;
        } finally {
            now.kv().release();
        }
    }

    /**
     * Acquires the latest state. The caller must release its key-value view.
     *
     * @throws MemberClosed if the apply agent has stopped
     */
    public Published hold() {
        // terminates: a state released before we acquire it has a successor
        while (!closed && !parts.apply().closed()) {
            Published now = parts.apply().published();
            if (now.kv().acquire()) return now;
        }
        throw new MemberClosed();
    }

    /**
     * Hashes the keys at a revision, 0 meaning the latest. Scans the whole store, so do not call from an agent or event
     * loop.
     */
    public HashAnswer hash(long revision) {
        return Check.present(hash(revision, () -> true));
    }

    /** Cancellable variant: polls {@code wanted} every few milliseconds and returns null once it is false. */
    public @Nullable HashAnswer hash(long revision, BooleanSupplier wanted) {
        long began = parts.clock().nanoTime();
        Published now = hold();
        try {
            return store().hash(now.kv(), revision, () -> {
                Offload.pause();
                return wanted.getAsBoolean();
            });
        } finally {
            now.kv().release();
            counts().keyHashes.observeNanos(parts.clock().nanoTime() - began);
        }
    }

    /** The core agents, in the order a single thread should run them. */
    public List<Agent> coreAgents() {
        return List.of(parts.consensus(), parts.logWriter(), parts.apply(), publication, parts.selfRemoval());
    }

    /**
     * The agent that finds the revisions a compaction can delete. It should have its own thread, as should the log file
     * agent and the database's committer.
     */
    public Agent compactor() {
        return parts.compactor();
    }

    /** Sets the waker for {@link #compactor}, if it has its own thread. Call before the agents run. */
    public void wakeCompactorBy(Waker waker) {
        parts.apply().compactorWaker(waker);
    }

    /**
     * The agent that preallocates log segments and removes old ones. Both operations can be too slow for other work to
     * wait on.
     */
    public Agent logFiles() {
        return logFiles;
    }

    /** The part of {@link #logFiles} that prepares segments. */
    public SegmentPipeline segmentPipeline() {
        return parts.segmentPipeline();
    }

    /** Sets the listener for key changes. Call before the agents run. */
    public void changeListener(ApplyLoop.ChangeListener listener) {
        parts.apply().listener(listener);
    }

    /** The number of log syncs. */
    public long logSyncs() {
        return parts.logWriter().syncs();
    }

    /**
     * Signals when a linearizable read may proceed: immediately if the local state includes every acknowledged write,
     * otherwise after a read index round. {@code reader} is called once, on this thread or an agent's.
     */
    public void readBarrier(LinearizableRead reader) {
        if (parts.consensus().readsLocally()) {
            reader.ready();
            return;
        }
        long deadline = parts.clock().nanoTime() + setup.requestTimeoutNanos();
        boolean taken =
                parts.consensus().execute(() -> parts.consensus().reads().add(reader, deadline));
        if (taken) {
            waker.wake();
        } else {
            reader.refused(Refusal.TOO_MANY_REQUESTS);
        }
    }

    /**
     * Runs a task on the apply agent and publishes its changes. Returns false, without running the task, if the queue
     * is full.
     */
    public boolean onApply(Runnable task) {
        if (!parts.apply().execute(task)) return false;
        waker.wake();
        return true;
    }

    /** Whether a local snapshot has yet to be written to the log. Call only from a task run by {@link #onApply}. */
    public boolean snapshotPending() {
        return parts.apply().snapshotPending();
    }

    /**
     * Takes a database checkpoint for a client and calls back when it has settled; the client must close it. At most
     * {@value #CLIENT_CHECKPOINTS_MAX} can be open at a time, since each pins pages of the file.
     *
     * @return false if too many are open or the queue is full, in which case the callback is not invoked
     */
    public boolean checkpoint(Consumer<ClientCheckpoint> then) {
        if (!clientCheckpoints.tryAcquire()) return false;
        boolean taken = onApply(() -> {
            ClientCheckpoint checkpoint =
                    new ClientCheckpoint(parts.backend().checkpoint(), store().revision(), clientCheckpoints);
            checkpoint.whenSettled(() -> then.accept(checkpoint));
        });
        if (!taken) clientCheckpoints.release();
        return taken;
    }

    /** Waits until the member has published itself through the log, so that clients may be served. */
    public void awaitReady() throws InterruptedException {
        ready.await();
    }

    /** Whether {@link #awaitReady} would return at once. */
    public boolean isReady() {
        return ready.getCount() == 0;
    }

    /** Publishes this member to the cluster through the log. Call once; the agents retry until it succeeds. */
    public void publish() {
        publication.begin();
        waker.wake();
    }

    /** Called once this member has published itself. */
    void published(Attributes attributes) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(id))
                .addKeyValue(
                        "local-member-attributes",
                        "{Name:" + attributes.getName() + " ClientURLs:" + attributes.getClientUrlsList() + "}")
                .addKeyValue("cluster-id", Member.hex(clusterId))
                .addKeyValue("publish-timeout", GoDuration.format(setup.requestTimeoutNanos()))
                .log("published local member to cluster through raft");
        ready.countDown();
    }

    /**
     * Proposes a membership change under a new request id. The change is queued while there is no leader or an earlier
     * change is unapplied; once it is accepted, the normal request timeout applies. The outcome is reported after this
     * member has applied the change and its core has put it into effect.
     *
     * @param nodeId the affected member
     * @param context the member's description for the entry, null for a removal
     * @param deadlineNanos deadline on the monotonic clock; {@link Long#MAX_VALUE} for none
     * @param then called once, on this thread or any agent's
     */
    public void proposeConfChange(
            ConfChangeType type, long nodeId, @Nullable Bytes context, long deadlineNanos, Completion then) {
        ConfChange change = new ConfChange(proposals.nextId(), true, type, nodeId, context);
        Proposal proposal = new Proposal(change.id(), Bytes.EMPTY, deadlineNanos, then);
        if (parts.consensus().propose(proposal, change)) {
            waker.wake();
        } else {
            then.complete(new Outcome.Refused(Refusal.TOO_MANY_REQUESTS));
        }
    }

    /**
     * Asks the leader, local or remote, to transfer leadership to a voter. Check {@link Consensus#leadership} for the
     * result.
     */
    public void transferLeadership(long to) {
        if (parts.consensus().execute(() -> parts.consensus().raft().transferLeader(to))) waker.wake();
    }

    /** Reports each member's match index, keyed by id; empty on a non-leader. Calls back on an agent's thread. */
    public void matches(Consumer<Map<Long, Long>> then) {
        raftStatus(status -> {
            Map<Long, Long> matches = new HashMap<>();
            if (status != null) status.members().forEach(member -> matches.put(member.id(), member.match()));
            then.accept(matches);
        });
    }

    /**
     * Reports the Raft status for operators, or null if the consensus inbox is full. Calls back on an agent's thread.
     */
    public void raftStatus(Consumer<@Nullable Status> then) {
        boolean taken = parts.consensus()
                .execute(() -> then.accept(parts.consensus().raft().status()));
        if (taken) {
            waker.wake();
        } else {
            then.accept(null);
        }
    }

    /**
     * The monotonic time since which a member has been continuously reachable; {@link Transport#INACTIVE} if it is
     * unreachable.
     */
    public long activeSince(long memberId) {
        return parts.transport().activeSince(memberId);
    }

    /**
     * Whether this member is the leader and its agents have not stalled, so it would have noticed being deposed. After
     * a stall, only a linearizable read can confirm leadership, and one is started automatically.
     */
    public boolean leadsSurely() {
        return parts.consensus().leadsSurely();
    }

    /** Whether every entry this member knows to be committed is applied and readable. */
    public boolean isCaughtUp() {
        return published().appliedIndex() >= parts.consensus().committed();
    }

    /** Wakes the thread of the core agents. */
    public void wakeCore() {
        waker.wake();
    }

    /**
     * Runs a task on the apply agent once this entry is applied and published, unless the request timeout expires
     * first. Returns false, without running the task, if the queue is full.
     */
    public boolean whenApplied(long index, Runnable then) {
        long deadline = parts.clock().nanoTime() + setup.requestTimeoutNanos();
        if (!parts.apply().whenApplied(new AppliedWait(index, deadline, then, late -> {}))) return false;
        waker.wake();
        return true;
    }

    /**
     * Adds a listener for every leadership change. It runs on an agent's thread and must not block. Call before the
     * agents run.
     */
    public void onLeadership(Consumer<Leadership> listener) {
        leadershipListeners.add(listener);
    }

    /**
     * Sets the listener to notify, once, when this member has been removed from the cluster and should stop. Call
     * before the agents run.
     */
    public void onRemoved(Runnable listener) {
        parts.selfRemoval().listener(listener);
    }

    /** The number of pending calls and related items in the core agents. Core thread only. */
    public int waiting() {
        return parts.consensus().waiting() + parts.apply().waiting();
    }

    /** Closes the connections to other members. Later messages to them are dropped. */
    public void leaveOthers() {
        parts.transport().removeAll();
    }

    /** Closes the files. The agents must have stopped. */
    public void close() {
        closed = true;
        parts.install().reached(Long.MAX_VALUE);
        parts.backend().close();
    }

    private void leadershipChanged(Leadership now) {
        for (Consumer<Leadership> listener : leadershipListeners) listener.accept(now);
    }

    private void revokeExpired(long leaseId, long term) {
        Bytes request =
                Bytes.of(LeaseRevokeRequest.newBuilder().setID(leaseId).build().toByteArray());
        AuthView auth = published().auth();
        counts().leasesExpired.increment();
        Identity root = auth.enabled() ? new Identity(AuthView.ROOT, auth.revision()) : Identity.NONE;
        proposals.proposeAsLeader(Kind.LEASE_REVOKE, request, root, term, outcome -> {});
    }

    private final class FromApply implements ApplyLoop.Upwards {

        @Override
        public void applied(Message batch, List<ConfChange> changes, Runnable then) {
            if (!changes.isEmpty() || batch.snapshot() != null) {
                parts.selfRemoval().look(membership());
            }
            parts.consensus().applied(batch, changes, then);
        }

        @Override
        public void turn() throws IOException {
            // The core agents share a thread, and a leader that sends no heartbeat for an election timeout is deposed.
            // Any work this produces for the apply loop stays queued until the entry is applied.
            meanwhile.run();
            parts.logWriter().turnWithinEntry();
            parts.consensus().doWork();
        }

        @Override
        public void quotaExceeded() {
            raiseNoSpace(outcome -> {});
        }

        @Override
        public void clusterVersionChanged(SemVer version) {
            LOG.atInfo().addKeyValue("cluster-version", version.majorMinor()).log("enabled capabilities for version");
        }
    }

    /** Raises this member's NOSPACE alarm. */
    public void raiseNoSpace(Consumer<Outcome> then) {
        Bytes request = Bytes.of(AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setMemberID(id)
                .setAlarm(AlarmType.NOSPACE)
                .build()
                .toByteArray());
        proposals.propose(Kind.ALARM, request, Identity.NONE, then::accept);
    }
}
