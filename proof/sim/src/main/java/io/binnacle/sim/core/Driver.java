package io.binnacle.sim.core;

import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.consensus.Outbound;
import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.member.replication.raftlog.KeptLog;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.HardState;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.RaftConfig;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.ReadState;
import io.binnacle.raft.Ready;
import io.binnacle.raft.Role;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.world.Violation;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One life of a member. It drives a core as {@code Consensus} does, and has a queue for each agent that works for that.
 * The steps {@link #ready}, {@link #store}, {@link #apply}, {@link #pin} and {@link #fetch} may come in any order, and
 * return whether they had work.
 */
final class Driver {

    private static final int FETCH_ENTRIES_MAX = 4;
    private static final Path NO_DIRECTORY = Path.of("");

    final RaftNode node;

    private final Group group;
    private final Laws laws;
    private final Disk disk;
    private final MemoryStorage log;
    private final KeptLog kept;
    private final ChangeCommits changeCommits;
    private final ArrayDeque<Message> toStore = new ArrayDeque<>();
    private final ArrayDeque<Message> toApply = new ArrayDeque<>();
    private final ArrayDeque<Message> toPin = new ArrayDeque<>();
    private final ArrayDeque<Long> toFetch = new ArrayDeque<>();
    /** The messages of the last Ready, until its commit index is durable. */
    private List<Message> held = List.of();

    private State state;
    private boolean leaves;
    private long ledTerm;
    private long seenCommit;

    /** Starts from what the disk has. */
    Driver(long id, Disk disk, Group group) {
        this.group = group;
        this.laws = group.laws;
        this.disk = disk;
        Shape shape = group.shape;
        state = laws.stateAt(disk.database());
        log = new MemoryStorage(shape.entriesInMemory(), Long.MAX_VALUE, (low, _, _) -> toFetch.add(low));
        long baseTerm = laws.stateAt(disk.base()).entry().term();
        log.applySnapshot(new Snapshot(state.members(), disk.base(), baseTerm, null));
        log.append(disk.read(disk.base() + 1, Long.MAX_VALUE));
        log.setHardState(disk.recover());
        var config = new RaftConfig(id, disk.database(), shape.electionTicks(), shape.limits(), shape.options());
        node = new RaftNode(config, log, group.random, RaftLogger.SILENT);
        var retention = new MemberSetup.Log(NO_DIRECTORY, 0, 0, shape.catchupEntries(), 0, 0);
        kept = new KeptLog(node, log, new SimClock(new SimTime(), 0), retention, 0);
        changeCommits = new ChangeCommits(node.committed(), node.lastIndex());
        laws.started(node, disk);
        campaignIfAlone();
    }

    /** Whether it takes messages, ticks and requests. It takes none while the commit of a change is being synced. */
    boolean listens() {
        return held.isEmpty();
    }

    /** Takes a peer's message. A member that hears from its leader follows no candidate, thesis §4.2.3. */
    void receive(Message message) {
        if (leads() && node.isSoleVoter() && node.match(message.from()) == RaftNode.NO_MATCH) return; // as Admission
        boolean loyal = message.type() == MessageType.VOTE
                && !message.isTransferCampaign()
                && group.shape.options().checkQuorum()
                && node.status().hearsLeader();
        long term = node.term();
        if (node.step(message) == StepResult.LOG_LOST || node.disownsLeader()) {
            throw new Violation("durability", "the log of member " + node.id() + " contradicts " + message);
        }
        if (loyal && node.term() != term) {
            throw new Violation("loyalty", "member " + node.id() + " leaves its leader for " + message.from());
        }
        look();
    }

    /** Hands out the core's work. Beside a slow disk, what a quorum has stored is applied before the local copy is. */
    boolean ready(boolean slowDisk) {
        if (!listens()) return false;
        boolean async = group.shape.options().asyncStorageWrites();
        if (async) node.applyUnstable(slowDisk && log.term(log.lastIndex()) > 1);
        if (!node.hasReady()) return false;
        Ready ready = node.ready();
        for (ReadState read : ready.readStates()) laws.answered(node.id(), read);
        if (async) {
            queue(ready.messages());
        } else {
            doAtOnce(ready);
        }
        return true;
    }

    private void queue(List<Message> messages) {
        List<Message> candidacy = Outbound.candidacy(messages);
        for (Message message : messages) {
            if (message.to() != NodeId.APPEND_THREAD) continue;
            if (changeCommits.next(message)) held = messages;
            toStore.add(candidacy.isEmpty() ? message : message.andThen(candidacy));
        }
        if (held.isEmpty()) dispatch(messages);
    }

    private void dispatch(List<Message> messages) {
        held = List.of();
        for (Message message : messages) {
            if (message.to() == NodeId.APPLY_THREAD) toApply.add(message);
            if (message.type() != MessageType.VOTE) send(message);
        }
    }

    /** The synchronous mode, which the product does not use. */
    private void doAtOnce(Ready ready) {
        Snapshot snapshot = ready.snapshot();
        write(snapshot, ready.entries(), Objects.requireNonNullElse(ready.hardState(), HardState.EMPTY));
        disk.sync();
        if (snapshot != null) state = laws.installed(node.id(), snapshot);
        applyEntries(ready.committedEntries());
        ready.messages().forEach(this::send);
        node.advance();
        look();
        laws.caughtUp(node, state);
    }

    private void send(Message message) {
        if (message.to() == node.id() || NodeId.isLocalAgent(message.to())) return;
        laws.sent(message, disk);
        if (message.type() == MessageType.SNAP) {
            toPin.add(message);
        } else {
            group.send(message);
        }
    }

    /** Makes the next batch durable. A snapshot in it is then stored, and waits in apply's queue to be installed. */
    boolean store() {
        Message batch = toStore.poll();
        if (batch == null) return false;
        write(batch.snapshot(), batch.entries(), new HardState(batch.term(), batch.vote(), batch.commit()));
        boolean releases = !held.isEmpty() && toStore.isEmpty();
        if (releases || batch.snapshot() != null) disk.sync();
        if (batch.snapshot() != null) toApply.add(batch);
        respond(batch);
        if (releases) dispatch(held);
        return true;
    }

    /** The entries that {@link #store} would write next, unless they follow a snapshot. */
    EntrySlice nextEntries() {
        Message batch = toStore.peek();
        return batch == null || batch.snapshot() != null ? EntrySlice.EMPTY : batch.entries();
    }

    private void write(@Nullable Snapshot snapshot, EntrySlice entries, HardState hard) {
        if (snapshot != null) {
            disk.replace(snapshot.index());
            kept.replaced(snapshot);
        }
        disk.write(entries, hard);
        log.append(entries);
        laws.stored(node.id(), entries, log);
    }

    /** Applies the next batch, or installs the next snapshot. */
    boolean apply() {
        Message batch = toApply.poll();
        if (batch == null) return false;
        long changedAt = state.changedAt();
        Snapshot snapshot = batch.snapshot();
        if (snapshot == null) {
            applyEntries(batch.entries());
            respond(batch);
        } else {
            state = laws.installed(node.id(), snapshot);
            node.snapshotInstalled(snapshot.index());
        }
        laws.caughtUp(node, state);
        if (snapshot != null || state.changedAt() != changedAt) campaignIfAlone();
        return true;
    }

    private void applyEntries(EntrySlice entries) {
        for (Entry entry : entries) {
            State before = state;
            state = laws.applied(node, disk, before, entry);
            MembershipChange change = state.change();
            if (change == null) continue;
            node.applyConfChange(change);
            look();
            if (removes(before, node.id())) {
                leaves = true;
            } else if (removes(before, node.leader())) {
                node.forgetLeader();
            }
        }
    }

    private boolean removes(State before, long id) {
        return before.members().contains(id) && !state.members().contains(id);
    }

    private void respond(Message batch) {
        for (Message response : batch.responses()) {
            if (response.to() == node.id()) node.step(response);
            send(response);
            look();
        }
    }

    /** Sends a snapshot as {@code SnapshotTransfers} does: of what is applied now, once the database can hold that. */
    boolean pin() {
        if (toPin.isEmpty() || installs()) return false;
        disk.commitDatabase(applied());
        if (disk.database() != applied()) return false;
        Message wanted = toPin.remove();
        group.send(Message.install(wanted.to(), wanted.from(), wanted.term(), state.snapshot()));
        return true;
    }

    /** Reads evicted entries back, or fails to. */
    boolean fetch(boolean fails) {
        Long low = toFetch.poll();
        if (low == null) return false;
        EntrySlice read = disk.read(low, low + FETCH_ENTRIES_MAX);
        if (fails || read.isEmpty()) {
            log.fetchFailed(low);
        } else {
            log.supply(low, read);
        }
        node.storageFetched();
        return true;
    }

    /** Commits the database, and drops the entries that the product would no longer keep. */
    void trim() {
        kept.trim();
        disk.commitDatabase(applied());
        disk.trim(log.firstIndex() - 1);
    }

    private void campaignIfAlone() {
        if (node.role() == Role.FOLLOWER && node.leader() == NodeId.NONE && node.isSoleVoter()) node.campaign();
    }

    /** Shows the laws what a leader has decided since the last look. */
    private void look() {
        if (leads() && ledTerm != node.term()) {
            ledTerm = node.term();
            laws.elected(node, log);
        } else if (leads() && node.committed() > seenCommit) {
            laws.committed(node);
        }
        seenCommit = node.committed();
    }

    boolean leads() {
        return node.role() == Role.LEADER;
    }

    long applied() {
        return state.entry().index();
    }

    /** Whether it has applied this member's removal, and so refuses its messages. */
    boolean refuses(long id) {
        return state.hasRemoved(id);
    }

    /** Whether it has applied its own removal, or a peer has refused it as removed. */
    boolean leaves() {
        return leaves;
    }

    void refused() {
        leaves = true;
    }

    boolean installs() {
        return node.snapshotStage() != SnapshotStage.INSTALLED;
    }

    /** Leaves out the core's timers, and the votes that a candidate has counted. */
    int fingerprint() {
        var status = node.status();
        return Objects.hash(
                status.hardState(),
                status.softState(),
                status.transferee(),
                status.members(),
                node.confState(),
                node.lastIndex(),
                node.lastTerm(),
                log.firstIndex(),
                applied(),
                leaves,
                held,
                List.copyOf(toStore),
                List.copyOf(toApply),
                List.copyOf(toPin));
    }

    @Override
    public String toString() {
        return "%s in term %d, log up to %d of term %d, commit %d, applied %d, voters %s, learners %s"
                .formatted(
                        node.role().label(),
                        node.term(),
                        node.lastIndex(),
                        node.lastTerm(),
                        node.committed(),
                        applied(),
                        node.confState().voters(),
                        node.confState().learners());
    }
}
