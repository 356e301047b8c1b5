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
 * One member, put together by {@link MemberStart} and driven through its agents: what services, health and
 * metrics see of it. Safe for all threads where nothing else is said.
 */
public final class LocalMember {

    private static final Logger LOG = LoggerFactory.getLogger(LocalMember.class);
    /** Of the checkpoints that the database allows, those that clients may hold; the rest is for the member itself. */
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

    /** Its id, unsigned. */
    public long id() {
        return id;
    }

    /** The cluster's id, unsigned. */
    public long clusterId() {
        return clusterId;
    }

    /** What it was made from. */
    public MemberSetup setup() {
        return setup;
    }

    /** The consensus agent's public facts. */
    public Consensus consensus() {
        return parts.consensus();
    }

    /** The newest state. */
    public Published published() {
        return parts.apply().published();
    }

    /** What an answer that is given now begins with. */
    public ResponseHeader header() {
        Published now = published();
        return new ResponseHeader(clusterId, id, now.kv().revision(), now.appliedTerm());
    }

    /** The door to the log. */
    public Proposals proposals() {
        return proposals;
    }

    /** All leases. */
    public Leases leases() {
        return published().replica().leases();
    }

    /** Raised alarms. */
    public Alarms alarms() {
        return published().replica().alarms();
    }

    /** Members, versions and the downgrade. */
    public Membership.State membership() {
        return published().membership();
    }

    /** The limit of the database. */
    public Quota quota() {
        return quota;
    }

    /** The database: only its methods for all threads. */
    public Backend backend() {
        return parts.backend();
    }

    /** Begins to make the database as small as it gets; members serve meanwhile. */
    public DefragmentJob defragment() {
        return Defragmentation.begin(parts.backend(), DataDirectory.db(setup().dataDir()), clock());
    }

    /** What it has done. */
    public MemberCounts counts() {
        return parts.counts();
    }

    /** Where slow requests are told of. */
    public SlowRequests slow() {
        return parts.slow();
    }

    /** Whether a received database is being taken over. */
    public boolean installsSnapshot() {
        return parts.install().underWay();
    }

    /** The store: only its methods for all threads. */
    public MvccStore store() {
        return published().replica().store();
    }

    /** The clock of all its agents. */
    public Clock clock() {
        return parts.clock();
    }

    /**
     * The version of the database's layout as last published, {@code 3.5.0} while it says nothing, as etcd shows it.
     */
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
     * The newest state, held for the caller, who releases its key-value part.
     *
     * @throws MemberClosed when the agent that publishes has ended
     */
    public Published hold() {
        // a state that was let go between the two looks has a successor, so this ends
        while (!closed && !parts.apply().closed()) {
            Published now = parts.apply().published();
            if (now.kv().acquire()) return now;
        }
        throw new MemberClosed();
    }

    /** The hash of the keys at a revision, 0 for the newest. Reads the whole store: not for an agent or event loop. */
    public HashAnswer hash(long revision) {
        return Check.present(hash(revision, () -> true));
    }

    /**
     * The same, null if {@code wanted}, which is asked every few milliseconds, says that nobody waits for it any more.
     */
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

    /** The agents, in the order in which one thread should give them turns. */
    public List<Agent> coreAgents() {
        return List.of(parts.consensus(), parts.logWriter(), parts.apply(), publication, parts.selfRemoval());
    }

    /**
     * The agent that finds what a compaction may delete; it wants a thread of its own, as do the next and the
     * database's committer.
     */
    public Agent compactor() {
        return parts.compactor();
    }

    /** Sets what wakes the thread of {@link #compactor}, if it has one; before the agents run. */
    public void wakeCompactorBy(Waker waker) {
        parts.apply().compactorWaker(waker);
    }

    /**
     * The agent that makes log segments ahead of their need and removes old ones: both may take a disk so long that
     * nobody should wait for it.
     */
    public Agent logFiles() {
        return logFiles;
    }

    /** The part of {@link #logFiles} that prepares segments. */
    public SegmentPipeline segmentPipeline() {
        return parts.segmentPipeline();
    }

    /** Sets who hears of changed keys; before the agents run. */
    public void changeListener(ApplyLoop.ChangeListener listener) {
        parts.apply().listener(listener);
    }

    /** How often the log was synced. */
    public long logSyncs() {
        return parts.logWriter().syncs();
    }

    /**
     * Lets a linearizable read go on: at once where what is applied here is all that anybody has acknowledged, else
     * after a round with the others. {@code reader} is called once, on this thread or an agent's.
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
     * Runs something on the apply agent and publishes what it changed; false if too much waits there, and nothing will
     * run.
     */
    public boolean onApply(Runnable task) {
        if (!parts.apply().execute(task)) return false;
        waker.wake();
        return true;
    }

    /** Whether the log still waits for a snapshot of this member. Only in what {@link #onApply} runs. */
    public boolean snapshotPending() {
        return parts.apply().snapshotPending();
    }

    /**
     * Takes a checkpoint of the database for a client and calls back when it has settled; the client closes it. At most
     * {@value #CLIENT_CHECKPOINTS_MAX} are out at a time, since each holds back pages of the file.
     *
     * @return false if too many are out or too much waits; then nothing will be called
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

    /**
     * Has the other members told of this one through the log: tried again until it is done. Call once; from then on the
     * agents do it.
     */
    public void publish() {
        publication.begin();
        waker.wake();
    }

    /** This member has published itself. */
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
     * Puts a change of the membership into the log, under an id of its own. It waits while there is no leader to take
     * it, or another change is not applied yet; once it is taken, it has as long as any request. What becomes of it is
     * told when this member has applied it and its core has put it in force.
     *
     * @param nodeId the member that it is about
     * @param context what the entry says of that member, null for a removal
     * @param deadlineNanos when to give up waiting, on the monotonic clock; {@link Long#MAX_VALUE}: never
     * @param then called once, on any agent's thread or on this one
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
     * Asks the leader, this member or another, to hand over to a voter; {@link Consensus#leadership} shows whether it
     * has.
     */
    public void transferLeadership(long to) {
        if (parts.consensus().execute(() -> parts.consensus().raft().transferLeader(to))) waker.wake();
    }

    /**
     * How far each member's log is known to match this one's, by id; nothing on a member that does not lead. Called on
     * an agent's thread.
     */
    public void matches(Consumer<Map<Long, Long>> then) {
        raftStatus(status -> {
            Map<Long, Long> matches = new HashMap<>();
            if (status != null) status.members().forEach(member -> matches.put(member.id(), member.match()));
            then.accept(matches);
        });
    }

    /** What the core knows, for operators; null if too much waits for it. Called on an agent's thread. */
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
     * Since when a member has been reachable without a break, on the monotonic clock; {@link Transport#INACTIVE} while
     * it is not.
     */
    public long activeSince(long memberId) {
        return parts.transport().activeSince(memberId);
    }

    /**
     * Whether this member leads and its agents have been running, so that it would know if it led no more; else only a
     * linearizable read tells, and is under way.
     */
    public boolean leadsSurely() {
        return parts.consensus().leadsSurely();
    }

    /** Whether all that this member knows to be committed is applied and can be read. */
    public boolean isCaughtUp() {
        return published().appliedIndex() >= parts.consensus().committed();
    }

    /** Wakes the thread of the core agents. */
    public void wakeCore() {
        waker.wake();
    }

    /**
     * Runs something on the apply agent once this entry is applied and published, unless that takes longer than a
     * request may; false if too much waits, and nothing will run.
     */
    public boolean whenApplied(long index, Runnable then) {
        long deadline = parts.clock().nanoTime() + setup.requestTimeoutNanos();
        if (!parts.apply().whenApplied(new AppliedWait(index, deadline, then, late -> {}))) return false;
        waker.wake();
        return true;
    }

    /**
     * Adds who hears of every change of the leadership, on an agent's thread; before the agents run. Must not block.
     */
    public void onLeadership(Consumer<Leadership> listener) {
        leadershipListeners.add(listener);
    }

    /** Sets who hears, once, that this member was removed from the cluster and is to end; before the agents run. */
    public void onRemoved(Runnable listener) {
        parts.selfRemoval().listener(listener);
    }

    /** How many calls wait in the core agents, and how much is kept for them; on their thread only. */
    int waiting() {
        return parts.consensus().waiting() + parts.apply().waiting();
    }

    /** Ends the connections with other members; what is still sent to them is lost. */
    public void leaveOthers() {
        parts.transport().removeAll();
    }

    /** Closes files; the agents must have ended. */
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
            // The core agents share a thread, and a leader whose heart does not beat for an election timeout is none.
            // What this hands to the loop waits in queues until the entry is applied.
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

    /** Raises the alarm of this member that says that its database is full. */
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
