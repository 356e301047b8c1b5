package io.binnacle.raft.core;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.HardState;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Peer;
import io.binnacle.raft.RaftConfig;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.Ready;
import io.binnacle.raft.Role;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.raft.SoftState;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.raft.log.RaftLog;
import io.binnacle.raft.tracker.Progress;
import io.binnacle.raft.tracker.ProgressMap;
import io.binnacle.raft.tracker.Tracker;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * One member of a Raft group, as a pure state machine. After any number of inputs, {@link #ready()} returns all the
 * resulting work for the caller.
 *
 * <p>Deterministic: it never blocks, reads no clock, and takes randomness only from the given generator. Not
 * thread-safe. A broken invariant throws an exception that must not be caught except to stop the member. Matches etcd's
 * raft message for message, with one exception that peers cannot observe: a single voter serves read indexes only after
 * the first commit of its term.
 */
public final class RaftNode {

    /** Returned by {@link #match} when the match index is unknown. */
    public static final long NO_MATCH = -1;

    final Core core;
    private final FollowerRole follower;
    private final Replication replication;
    private final Memberships memberships;
    private final LeaderRole leaderRole;
    private final Stepper stepper;
    private final Readies readies;
    private final MemoryStorage storage;

    /**
     * Creates a node from its saved state. With empty storage it belongs to no group until {@link #bootstrap} creates
     * one or a leader's messages bring it into an existing one.
     *
     * @param random the source of randomized election timeouts
     */
    public RaftNode(RaftConfig config, MemoryStorage storage, RandomGenerator random, RaftLogger logger) {
        this.storage = storage;
        RaftLog log = new RaftLog(
                storage,
                logger,
                !config.options().asyncStorageWrites(),
                config.limits().applyingBytesMax());
        Tracker tracker = new Tracker(
                config.limits().inflightMessagesMax(), config.limits().inflightBytesMax());
        int spreadTicks = config.options().swiftElections() ? (config.electionTicks() + 1) / 2 : config.electionTicks();
        ElectionTimer timer = new ElectionTimer(config.electionTicks(), spreadTicks, random);
        core = new Core(config, log, tracker, timer, logger);
        replication = new Replication(core);
        Reads reads = new Reads(core, replication);
        memberships = new Memberships(core, replication, reads);
        Elections elections = new Elections(core, replication);
        leaderRole = new LeaderRole(core, replication, reads);
        this.follower = new FollowerRole(core, elections, memberships);
        CandidateRole candidate = new CandidateRole(core, elections, follower);
        stepper = new Stepper(core, elections, leaderRole, candidate, follower);

        memberships.restore(storage.snapshot().confState());
        if (!storage.hardState().isEmpty()) core.load(storage.hardState());
        if (config.applied() > 0) {
            // Applied entries are committed, but the saved commit index may lag because advancing it does not force a
            // sync.
            log.restoreCommitted(Math.max(log.committed(), config.applied()));
            log.appliedTo(config.applied(), 0);
        }
        core.becomeFollower(core.term(), NodeId.NONE);
        core.info(describeStart());
        readies = new Readies(core);
    }

    private String describeStart() {
        String peers = core.tracker.configuration().voters().all().toList().stream()
                .map(NodeId::hex)
                .collect(Collectors.joining(","));
        return "newRaft " + NodeId.hex(core.id) + " [peers: [" + peers + "], term: " + core.term() + ", commit: "
                + core.log.committed() + ", applied: " + core.log.applied() + ", lastindex: " + core.log.lastIndex()
                + ", lastterm: " + core.log.lastTerm() + "]";
    }

    /**
     * Bootstraps a new group. Every initial member must pass the same peers in the same order. The entries that add
     * them are appended as committed at term 1 and take effect immediately; they are handed out like any other entries.
     *
     * @throws IllegalStateException if the storage is not empty
     */
    public void bootstrap(List<Peer> peers) {
        if (peers.isEmpty()) throw new IllegalArgumentException("must provide at least one peer to Bootstrap");
        if (storage.lastIndex() != 0) throw new IllegalStateException("can't bootstrap a nonempty Storage");
        readies.forgetHardState();
        core.becomeFollower(1, NodeId.NONE);
        Entry[] entries = new Entry[peers.size()];
        List<ConfChange> changes = new ArrayList<>(entries.length);
        for (int at = 0; at < entries.length; at++) {
            Peer peer = peers.get(at);
            ConfChange change = new ConfChange(0, false, ConfChangeType.ADD_NODE, peer.id(), peer.context());
            changes.add(change);
            entries[at] = new Entry(EntryType.CONF_CHANGE, true, 1, at + 1, change.encode());
        }
        core.log.append(EntrySlice.of(entries));
        core.log.commitTo(entries.length);
        for (ConfChange change : changes) memberships.apply(change.asV2()); // so that it can campaign immediately
    }

    // Inputs.

    /** Advances the logical clock by one tick. A leader sends heartbeats at each. */
    public void tick() {
        if (core.isLeader()) {
            leaderRole.tick();
            return;
        }
        if (core.options.swiftElections() && core.role() == Role.CANDIDATE && !core.tracker.hasVoted(core.id)) {
            core.timer.postponeElection(); // its own vote is not durable yet, so nobody has been asked
            return;
        }
        core.timer.tick();
        if (core.isPromotable() && core.timer.isElectionDue()) {
            core.timer.heardOfLeader(); // restarts the count; same timeout if nothing comes of the campaign
            stepper.campaign();
        }
    }

    public void campaign() {
        stepper.campaign();
    }

    /** Proposes commands, one per entry. They are sent to each follower in a single message, limits permitting. */
    public StepResult propose(List<Bytes> commands) {
        if (commands.isEmpty()) return StepResult.OK;
        if (core.isLeader()) return leaderRole.proposeCommands(commands);
        Entry[] entries = new Entry[commands.size()];
        for (int at = 0; at < entries.length; at++) entries[at] = Entry.proposed(commands.get(at));
        return stepLocal(MessageType.PROP, core.id, EntrySlice.of(entries));
    }

    /** Proposes a membership change. If it is not currently allowed, an empty entry is appended instead. */
    public StepResult proposeConfChange(MembershipChange change) {
        return stepLocal(MessageType.PROP, core.id, EntrySlice.of(change.toEntry()));
    }

    /**
     * Whether a membership change may be proposed. A leader that has not applied the previous change would replace the
     * new one with an empty entry.
     */
    public boolean admitsConfChanges() {
        return !core.isLeader() || leaderRole.admitsChanges();
    }

    /** Processes a message from another member, or a response delivered by a local agent. */
    public StepResult step(Message message) {
        MessageType type = message.type();
        boolean ownAgent = NodeId.isLocalAgent(message.from());
        if (type.isLocal() && !ownAgent) return StepResult.LOCAL_MESSAGE;
        if (type.isResponse() && !ownAgent && core.tracker.progressOf(message.from()) == null) {
            return StepResult.PEER_NOT_FOUND;
        }
        return stepper.step(message);
    }

    /**
     * Requests a read index. The result is a read state with this context. It may never arrive (no leader, a lost
     * message, a leader change), so retry after a while with a new context.
     */
    public void readIndex(Bytes context) {
        stepLocal(MessageType.READ_INDEX, NodeId.NONE, EntrySlice.of(Entry.proposed(context)));
    }

    /** Asks the leader, which may be this member, to transfer leadership to a voter. */
    public void transferLeader(long to) {
        stepLocal(MessageType.TRANSFER_LEADER, to, EntrySlice.EMPTY);
    }

    /** Makes a follower forget its leader, so that another can be elected without waiting for a timeout. */
    public void forgetLeader() {
        stepLocal(MessageType.FORGET_LEADER, NodeId.NONE, EntrySlice.EMPTY);
    }

    /** Reports that the last message to a member could not be sent. */
    public void reportUnreachable(long member) {
        stepLocal(MessageType.UNREACHABLE, member, EntrySlice.EMPTY);
    }

    /** Reports the outcome of sending a snapshot to a member. */
    public void reportSnapshot(long member, boolean delivered) {
        stepper.step(
                delivered
                        ? Message.bare(MessageType.SNAP_STATUS, NodeId.NONE, member, 0)
                        : Message.refusal(MessageType.SNAP_STATUS, NodeId.NONE, member, 0, 0, 0));
    }

    /** Reports that entries the storage returned as pending have been loaded into memory. */
    public void storageFetched() {
        readies.storageFetched();
        replication.storageFetched();
    }

    private StepResult stepLocal(MessageType type, long from, EntrySlice entries) {
        return stepper.step(Message.carrying(type, NodeId.NONE, from, entries));
    }

    // Outputs.

    public boolean hasReady() {
        return readies.hasReady();
    }

    /** Returns the work resulting from the inputs so far and marks it as handed out. */
    public Ready ready() {
        return readies.next();
    }

    /** Synchronous mode: reports that the last Ready has been fully processed. */
    public void advance() {
        Check.that(!core.options.asyncStorageWrites(), "advance() in asynchronous mode");
        for (Message message : readies.takeOnAdvance()) {
            stepper.step(message);
            if (message.snapshot() != null) snapshotInstalled(message.snapshot().index());
        }
    }

    /**
     * Asynchronous mode: reports that the state machine has reached a stored snapshot. It must have finished the
     * entries that were handed out before.
     */
    public void snapshotInstalled(long index) {
        stepper.appliedTo(index, 0);
    }

    /**
     * Activates a membership change. Call this when applying its entry, before acknowledging the entry. Do not call it
     * for a change the application rejects, nor after installing a snapshot that covers the entry.
     *
     * @throws IllegalArgumentException if the change is impossible, which means the members' logs have diverged
     */
    public void applyConfChange(MembershipChange change) {
        memberships.apply(change.asV2());
    }

    // Accessors.

    public long id() {
        return core.id;
    }

    /** The latest term seen. */
    public long term() {
        return core.term();
    }

    /** The leader's ID, or {@link NodeId#NONE} if unknown. */
    public long leader() {
        return core.leader();
    }

    public Role role() {
        return core.role();
    }

    /** Highest index known to be committed. */
    public long committed() {
        return core.log.committed();
    }

    /** Highest index acknowledged as applied. */
    public long applied() {
        return core.log.applied();
    }

    /** Index of the last entry, durable or not. */
    public long lastIndex() {
        return core.log.lastIndex();
    }

    /** Term of the last entry, durable or not. */
    public long lastTerm() {
        return core.log.lastTerm();
    }

    public boolean isSoleVoter() {
        return core.isSoleVoter();
    }

    /**
     * The highest index at which a member's log is known to match this leader's; {@link #NO_MATCH} if this node is not
     * the leader or the member is unknown.
     */
    public long match(long member) {
        Progress progress = core.isLeader() ? core.tracker.progressOf(member) : null;
        return progress == null ? NO_MATCH : progress.match();
    }

    /** The index up to which this node has no entries to send: a leader's lowest match, or else its last index. */
    public long sentToAll() {
        long lowest = lastIndex();
        if (!core.isLeader()) return lowest;
        ProgressMap all = core.tracker.progress();
        for (int place = 0; place < all.size(); place++) {
            lowest = Math.min(lowest, all.at(place).match());
        }
        return lowest;
    }

    /**
     * Whether this member is a leader with a transfer in progress. It accepts no proposals until another member takes
     * over or an election timeout passes.
     */
    public boolean handsOver() {
        return core.isLeader() && core.transferee() != NodeId.NONE;
    }

    /** Whether this member ignores the leader of its term, because that lacks entries which are committed here. */
    public boolean disownsLeader() {
        return follower.disownsLeader();
    }

    /** How far the last received snapshot has come. */
    public SnapshotStage snapshotStage() {
        return core.log.snapshotStage();
    }

    /** The last entry that is both applied and known to be in the storage, once a received snapshot is installed. */
    public long appliedAndStable() {
        return Math.min(applied(), core.log.stableIndex());
    }

    /**
     * Sets whether committed entries are handed out before this member has persisted them. A quorum has, so their
     * results may be shown. The owner must persist no effect of an entry before the entry. Asynchronous mode only.
     */
    public void applyUnstable(boolean allowed) {
        Check.that(core.options.asyncStorageWrites(), "applyUnstable() in synchronous mode");
        core.log.applyUnstable(allowed);
    }

    /** Whether this member is the leader and has committed in its term, so that its applied state is current. */
    public boolean leadsWithCommit() {
        return core.isLeader() && core.hasCommittedInTerm();
    }

    /** The active configuration. */
    public ConfState confState() {
        return core.tracker.configuration().confState();
    }

    /** The full status, for operators. Allocates. */
    public Status status() {
        List<Status.Member> members = new ArrayList<>();
        if (core.isLeader()) {
            ProgressMap progress = core.tracker.progress();
            for (int at = 0; at < progress.size(); at++) {
                var member = progress.at(at);
                members.add(new Status.Member(
                        progress.idAt(at), member.match(), member.next(), member.state(), member.recentActive()));
            }
        }
        HardState hard = core.hardState();
        return new Status(
                core.id,
                hard,
                new SoftState(core.leader(), core.role()),
                core.log.applied(),
                core.transferee(),
                List.copyOf(members),
                hearsLeader());
    }

    /** Whether it leads, or has heard from its leader within an election timeout. */
    public boolean hearsLeader() {
        return core.leader() != NodeId.NONE && core.timer.leaseTicksLeft() > 0;
    }
}
