package io.binnacle.member.replication.assembly;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.backend.Backend;
import io.binnacle.base.Check;
import io.binnacle.base.HeapShares;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.applyloop.PendingCalls;
import io.binnacle.member.replication.applyloop.ReplicaCompactor;
import io.binnacle.member.replication.applyloop.Replies;
import io.binnacle.member.replication.applyloop.RequestEnds;
import io.binnacle.member.replication.applyloop.StateMachine;
import io.binnacle.member.replication.consensus.Consensus;
import io.binnacle.member.replication.consensus.ConsensusContext;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.consensus.PeerInbox;
import io.binnacle.member.replication.consensus.Peers;
import io.binnacle.member.replication.consensus.SelfRemoval;
import io.binnacle.member.replication.consensus.SlowReceivers;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.MemberParts;
import io.binnacle.member.replication.ports.StorageVersion;
import io.binnacle.member.replication.raftlog.LogHandoff;
import io.binnacle.member.replication.raftlog.LogPurge;
import io.binnacle.member.replication.raftlog.LogWriter;
import io.binnacle.member.replication.raftlog.OpenLog;
import io.binnacle.member.replication.snapshots.AppliedPosition;
import io.binnacle.member.replication.snapshots.DatabaseOrigin;
import io.binnacle.member.replication.snapshots.Replica;
import io.binnacle.member.replication.snapshots.SnapshotInstall;
import io.binnacle.member.replication.snapshots.Snapshots;
import io.binnacle.member.replication.snapshots.StartState;
import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberThread;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.actions.Autopilot;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.Health;
import io.binnacle.member.state.slowrequests.SlowRequests;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Peer;
import io.binnacle.raft.RaftConfig;
import io.binnacle.raft.RaftOptions;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.wal.SnapFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Builds a member's state and agents from its open database and log. Each instance is used once. */
public final class MemberAssembly {

    private final MemberSetup setup;
    private final MemberWorld world;
    private final Backend backend;
    private final OpenLog log;
    private final Clock clock;
    private final MemberCounts counts;
    private final MemberListener listener;
    private final Supplier<MessageFilter.Policy> policy;
    private final PendingCalls pending = new PendingCalls(HeapShares.PROCESS.proposalBytes());
    private final Quota quota;
    private final SlowReceivers receivers;
    private final Autopilot autopilot;
    private final SnapFiles snapFiles;

    private final SelfRemoval selfRemoval;
    private final DatabaseOrigin origin;
    private String unreadable = "";

    /** Takes the open files, which the member will own. */
    public MemberAssembly(
            MemberSetup setup,
            MemberWorld world,
            Backend backend,
            OpenLog log,
            MemberCounts counts,
            MemberListener listener,
            Supplier<MessageFilter.Policy> policy)
            throws IOException {
        this.setup = setup;
        this.world = world;
        this.counts = counts;
        this.listener = listener;
        this.policy = policy;
        this.backend = backend;
        this.log = log;
        this.clock = world.clock();
        this.quota = new Quota(backend, setup.storage().quotaBytes());
        this.receivers = new SlowReceivers(backend, setup.storage().quotaBytes(), clock);
        this.autopilot = new Autopilot(setup.autopilot(), clock);
        this.snapFiles = new SnapFiles(world.disk(), setup.storage().dataDir().resolve(DataLayout.SNAP));
        this.origin = new DatabaseOrigin(world.disk(), setup);
        this.selfRemoval = new SelfRemoval(log.memberId(), clock, listener::removed, policy);
    }

    /**
     * Creates the member without starting its agents.
     *
     * @param replica the state in the database
     * @param entries the number of the log's entries after its snapshot
     * @param commit the log's commit index
     */
    public LocalMember assemble(Replica replica, int entries, long commit) throws IOException {
        return new LocalMember(
                log.memberId(),
                log.clusterId(),
                setup,
                world.coreWaker(),
                member -> parts(member, replica, entries, commit));
    }

    /**
     * Creates a member whose database is unreadable, on an empty one. That claims to hold every entry, so none is
     * applied to it, and it is never ready to be committed or sent.
     */
    public LocalMember assembleStandIn(Replica replica, int entries, long commit, String why) throws IOException {
        unreadable = why;
        backend.commitUpTo(0);
        backend.entryApplied(Long.MAX_VALUE, 0);
        return assemble(replica, entries, commit);
    }

    private MemberParts parts(LocalMember member, Replica replica, int entries, long commit) throws IOException {
        Health health = health(member);
        SnapshotInstall install = new SnapshotInstall(backend, setup, world, counts, origin, health.standsIn());
        CoreLinks links = links(member);
        SlowRequests slow = new SlowRequests(counts, setup.apply().slowNanos(), member::header);
        RequestEnds ends = new RequestEnds(counts, slow, setup.timing().requestTimeoutNanos());
        long snapshotIndex = log.at().index();
        int batchesMax = world.limits().logBatches();
        LogWriter logWriter =
                new LogWriter(log.wal(), backend, snapFiles, snapshotIndex, counts, clock, batchesMax, links);
        LogHandoff handoff = new LogHandoff(
                logWriter, clock, world.coreWaker(), world.wakers().apply(MemberThread.WAL));

        Membership.State members = replica.membership().state();
        MemoryStorage memory = storage(members, entries, commit, links);
        logWriter.reached(memory.hardState().commit());
        AppliedPosition from = startPosition(memory, members);
        Snapshots snapshots = snapshots(logWriter, members);
        StateMachine.Rules rules = new StateMachine.Rules(quota, setup.cluster().learnersMax());
        Replies replies = new Replies(backend, pending, ends, clock, world.limits());

        ApplyLoop apply =
                new ApplyLoop(backend, replica, from, rules, install, replies, snapshots, links, listener, clock);

        ConsensusContext context = context(member, raftNode(memory, from.index()), apply, install, ends, health);
        Consensus consensus = new Consensus(context, memory, handoff, receivers, autopilot, policy);
        // a bootstrapping member must first apply its own addition
        if (!log.founded()) consensus.execute(consensus.filter()::campaignIfAlone);
        Agent compactor = new ReplicaCompactor(apply, clock, world.coreWaker());
        return new MemberParts(
                clock,
                backend,
                quota,
                autopilot,
                health,
                origin,
                snapshots,
                apply,
                logWriter,
                handoff,
                consensus,
                context.transport(),
                context.inbox().gate(),
                receivers,
                selfRemoval,
                compactor,
                logFiles(apply),
                counts,
                slow,
                install);
    }

    private Health health(LocalMember member) {
        return new Health(
                setup.timing().electionNanos(),
                unreadable,
                () -> member.applying().durableIndex(),
                () -> member.published().alarms().blames(member.id()));
    }

    private CoreLinks links(LocalMember member) {
        LeaseKeeper leases = new LeaseKeeper(member, clock, setup.timing().electionNanos());
        return new CoreLinks(member, listener, world.wakers().apply(MemberThread.COMPACTOR), leases);
    }

    private Snapshots snapshots(LogWriter writer, Membership.State members) {
        Snapshots snapshots = new Snapshots(
                backend,
                writer,
                world.coreWaker(),
                setup.log().snapshotCount(),
                log.at().index());
        snapshots.hold(!unreadable.isEmpty());
        if (isLeavingItsRelease(members, backend)) snapshots.force();
        return snapshots;
    }

    /** Skips the entries that are already in the database, up to the log's commit index. */
    private AppliedPosition startPosition(MemoryStorage memory, Membership.State members) {
        long commit = memory.hardState().commit();
        long applied = Math.max(log.at().index(), Math.min(backend.consistentIndex(), commit));
        return new AppliedPosition(applied, applied == 0 ? 0 : memory.term(applied), members);
    }

    private RaftNode raftNode(MemoryStorage memory, long applied) {
        RaftConfig config = new RaftConfig(
                log.memberId(),
                applied,
                setup.timing().electionTicks(),
                world.limits().raft(),
                RaftOptions.production(setup.timing().preVote()));
        RaftNode raft = new RaftNode(config, memory, world.random(), world.raftLogger());
        if (log.founded()) {
            raft.bootstrap(log.founders().stream()
                    .map(each -> new Peer(each.id(), each.toJson()))
                    .toList());
        }
        return raft;
    }

    private ConsensusContext context(
            LocalMember member,
            RaftNode raft,
            ApplyLoop apply,
            SnapshotInstall install,
            RequestEnds ends,
            Health health) {
        PeerInbox inbox = new PeerInbox(
                log.memberId(),
                world.limits(),
                id -> apply.published().membership().removed().contains(id),
                world.coreWaker(),
                selfRemoval::refused,
                install,
                new StandbyGate(clock, member::isStandby));
        Transport transport = world.transports().open(log.memberId(), log.clusterId(), inbox);
        Peers peers = new Peers(
                log.memberId(), transport, knownMembers(apply.published().membership()));
        return new ConsensusContext(raft, apply, pending, inbox, peers, transport, ends, health, setup, world);
    }

    private List<Member> knownMembers(Membership.State stored) {
        List<Member> known = new ArrayList<>(log.known());
        known.addAll(log.founders());
        known.addAll(
                stored.members().isEmpty()
                        ? StartState.named(log.wal().contents().entries())
                        : stored.members());
        return known;
    }

    private Agent logFiles(ApplyLoop apply) {
        LogPurge purge = new LogPurge(
                clock,
                setup.log(),
                world.disk(),
                snapFiles,
                () -> apply.published().appliedIndex());
        return new AgentGroup("wal-files", List.of(log.wal().pipeline(), purge));
    }

    /**
     * Whether the directory is being downgraded. The member may have stopped before writing the snapshot that the older
     * release needs.
     */
    private static boolean isLeavingItsRelease(Membership.State members, Backend backend) {
        SemVer stored = StorageVersion.of(backend);
        return stored != null
                && members.clusterVersion() != null
                && members.clusterVersion().isBelow(stored);
    }

    private MemoryStorage storage(Membership.State members, int entries, long logCommit, MemoryStorage.Fetcher fetcher)
            throws IOException {
        MemoryStorage storage = new MemoryStorage(Integer.MAX_VALUE, setup.log().logBytesMax(), fetcher);
        HardState saved = Objects.requireNonNullElse(log.wal().contents().state(), new HardState(0, 0, 0));
        long commit = logCommit;
        // A stand-in misses changes of membership. A core that knows no voters votes, but never campaigns.
        ConfState voters = unreadable.isEmpty() ? StartState.confStateOf(members) : ConfState.of(List.of(), List.of());
        storage.applySnapshot(new Snapshot(voters, log.at().index(), log.at().term(), null));
        load(storage, log.at().index() + entries);
        // Entries in the database are committed even if the log does not say so, because a commit index update alone is
        // not synced. Without this, a leader that needs a follower to confirm the commit could not send that follower a
        // snapshot, as the database would be ahead of any index the snapshot may use.
        long held = backend.consistentIndex();
        if (held > commit && held <= storage.lastIndex() && storage.term(held) == backend.consistentTerm()) {
            commit = held;
        }
        // Persisted with the next sync; a snapshot above the log's commit index would be ignored.
        if (commit > saved.commit()) log.wal().append(new HardState(saved.term(), saved.vote(), commit), List.of());
        storage.setHardState(new io.binnacle.raft.HardState(saved.term(), saved.vote(), commit));
        return storage;
    }

    /** Reads the log in steps, since it may be larger than the heap. The storage evicts what it cannot keep. */
    private void load(MemoryStorage storage, long lastIndex) throws IOException {
        // One step is held beside what the storage keeps, so it must be small beside any heap.
        long stepBytes = 4 * world.limits().raft().applyingBytesMax();
        while (storage.lastIndex() < lastIndex) {
            List<Entry> next = log.wal().read(storage.lastIndex() + 1, lastIndex + 1, stepBytes);
            Check.that(!next.isEmpty(), "the log ends at %d, not at %d", storage.lastIndex(), lastIndex);
            storage.append(LogWriter.entriesOf(next));
        }
    }
}
