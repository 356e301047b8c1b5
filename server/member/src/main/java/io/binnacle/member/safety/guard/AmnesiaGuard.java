package io.binnacle.member.safety.guard;

import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.guard.GuardPhase.AwaitingCallers;
import io.binnacle.member.safety.guard.GuardPhase.CatchingUp;
import io.binnacle.member.safety.guard.GuardPhase.CaughtUp;
import io.binnacle.member.safety.guard.GuardPhase.Forced;
import io.binnacle.member.safety.guard.GuardPhase.Replaying;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.health.LogEnd;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Decides what a member may do between its start and its catching up. If the member proves to have lost entries or
 * votes that it had acknowledged, the guard ends it with {@link Amnesia}.
 *
 * <ol>
 *   <li>A sole voter on new or copied data first listens for {@link FormerPeers}.
 *   <li>The member takes a peer's messages once {@link PeerCheck} has asked what that peer knows of it.
 *   <li>On data that may be out of date, {@link Quarantine} limits whom it follows and elects.
 *   <li>Once it has caught up, the guard only keeps the applied indexes in {@link GuardFile} fresh. A restored member
 *       also goes on checking new peers, since a host with the old data may boot at any time.
 * </ol>
 */
public final class AmnesiaGuard extends Duty implements MessageFilter.Policy {

    /** How long a sole voter listens for former peers, which dial every 100 ms. */
    public static final long LISTEN_NANOS = 250_000_000L;
    /** The wait if someone has connected, whose first TLS handshake may be slow. */
    private static final long LISTEN_NANOS_MAX = 3_000_000_000L;

    /**
     * How often the members exchange and store their applied indexes. Each save syncs a file, but a longer period would
     * leave more entries whose loss these indexes cannot show.
     */
    private static final long SAVE_NANOS = 2_000_000_000L;

    /**
     * How a lone member waits for former peers before its first election.
     *
     * @param nanos how long; 0 for not at all
     * @param connected whether the peer port has a connection
     */
    public record Listening(long nanos, BooleanSupplier connected) {}

    private final MessageFilter filter;
    private final GuardFile file;
    private final Offload offload;
    private final Listening listening;

    private final DataLoss dataLoss;
    private final PeerCheck peers;
    private final FormerPeers formerPeers;
    private final Quarantine quarantine;
    private final WaitNotice notice;

    private GuardPhase phase;
    /** When the phase was entered; not set while it is the first. */
    private long enteredNanos;

    private long saveNanos;
    private volatile boolean saving;
    /** The end of the log at the last round, for {@link #report} to read on other threads. */
    private volatile LogEnd log;

    /**
     * Creates the guard, which is both an agent of the member and the policy of its {@link MessageFilter}.
     *
     * @throws StartError if an earlier run found that the member has lost its memory
     */
    public AmnesiaGuard(LocalMember member, MemberWorld world, GuardFile file, PeerCalls calls, Listening listening)
            throws StartError, IOException {
        super("amnesia-guard", member, member.setup().timing().tickNanos());
        this.filter = member.raft().filter();
        this.file = file;
        this.offload = world.offload();
        this.listening = listening;
        this.dataLoss = new DataLoss(member, file);
        if (filter.isBlank() && !filter.isEmpty() && !file.isRestored()) {
            file.restored(member.clock().wallMillis(), member.published().kv().revision());
        }
        dataLoss.check();
        this.log = filter.logEnd();
        this.notice = new WaitNotice(member, world.disk());
        PeerQueries queries = new PeerQueries(member, calls, this);
        this.peers = new PeerCheck(member, file, queries);
        this.formerPeers = new FormerPeers(member, file, queries);
        this.quarantine = new Quarantine(member, file, queries, peers);
        boolean forced = member.setup().cluster().forceNewCluster() && !filter.isEmpty();
        // After a crash in its first moments, a founder knows its voters only once it has replayed its log.
        boolean founds = filter.isEmpty() && filter.peers().isEmpty();
        boolean alone = (filter.isSoleVoter() || founds) && !forced;
        boolean listens = alone && listening.nanos() > 0 && (filter.isBlank() || file.isStale());
        GuardPhase usual = listens ? new AwaitingCallers() : new CatchingUp();
        this.phase = new Replaying(member.raft().committed(), forced ? new Forced() : usual);
        if (alone && filter.isEmpty()) file.foundedAlone(true);
        member.health().listens(listens);
        this.saveNanos = member.clock().nanoTime();
        repeatIn(0);
    }

    /** Stores the verdict that this member's history is not its cluster's, and returns what ends it. */
    public RuntimeException diverged(String verdict) {
        return dataLoss.diverged(verdict);
    }

    @Override
    public boolean admits(long sender) {
        return admits(phase, sender);
    }

    private boolean admits(GuardPhase in, long sender) {
        return switch (in) {
            case Replaying replaying -> admits(replaying.next(), sender);
            case AwaitingCallers unused -> {
                peers.isVerified(sender); // asks the sender, whose answer may show a loss
                yield false;
            }
            case Forced unused -> false;
            case CatchingUp unused -> peers.isVerified(sender) && quarantine.admitsMessages();
            case CaughtUp unused -> admitsProposals(sender);
        };
    }

    /** A disk that was rolled back may have forgotten a vote in the next term, and only the peers can tell. */
    @Override
    public boolean allowsSelfVote() {
        return member.health().isReady() || peers.hasAskedQuorum();
    }

    @Override
    public boolean admitsProposals(long sender) {
        return !file.isRestored() || peers.isVerified(sender);
    }

    /**
     * A restore with the old token can reuse an id that the old cluster has removed. So a restored member does not stop
     * when a peer with the old data says that it was removed.
     */
    @Override
    public boolean believesRemoval(long sender) {
        return admitsProposals(sender) || peers.wasRestoredSince(sender);
    }

    @Override
    public void logLost(long leader, long index) {
        throw dataLoss.of(
                member.id(),
                List.of(),
                peers.report(leader),
                "leader " + Member.hex(leader) + " holds its acknowledgement of entry " + index
                        + ", but its log ends at " + filter.lastIndex());
    }

    @Override
    protected void turn() {
        if (!isNeeded()) return;
        if (phase instanceof Replaying replaying) enter(replaying.next());
        for (DiallingPeer caller = filter.nextCaller(); caller != null; caller = filter.nextCaller()) called(caller);
        if (!(phase instanceof CaughtUp) && member.health().isReady()) {
            enter(new CaughtUp());
            saveNanos = member.clock().nanoTime();
            filter.reconsider();
        }
        if (file.isStale() && member.health().isDurablyReady()) {
            file.stale(false);
            save(member.clock().nanoTime());
        }
    }

    private void enter(GuardPhase next) {
        Check.that(phase.leadsTo(next), "the guard cannot go from %s to %s", phase, next);
        phase = next;
        enteredNanos = member.clock().nanoTime();
    }

    @Override
    protected void round() throws IOException {
        long now = member.clock().nanoTime();
        if (phase instanceof CaughtUp) repeatIn(SAVE_NANOS);
        log = filter.logEnd();
        if (!(phase instanceof Forced)) peers.askAll();
        if (now - saveNanos >= 0) save(now);
        if (!(phase instanceof CaughtUp)) holdBack(now);
    }

    private void holdBack(long now) throws IOException {
        quarantine.tick(notice.isReleased());
        if (phase instanceof AwaitingCallers) listen(now);
        if (filter.disownsLeader()) {
            notice.show("the others have gone on from an earlier state, and this member may have the only copy of some"
                    + " writes. Keep its data. "
                    + Remedy.replace(member.id(), member.setup()));
        } else if (phase instanceof AwaitingCallers) {
            notice.showWithRelease(formerPeers.waitsFor());
        } else if (peers.conflict().isEmpty()) {
            notice.showWithRelease(quarantine.waitsFor());
        } else {
            notice.show(peers.conflict());
        }
    }

    /** Stores that a pod must ask for a new place, and returns what ends its member. Core thread only. */
    public RuntimeException superseded(String evidence) {
        return dataLoss.superseded(evidence);
    }

    /** What this member tells its peers. Thread-safe. */
    PeerReport report() {
        return new PeerReport(
                withOwn(file.progress()),
                file.isStale(),
                !member.health().isReady(),
                file.restore(),
                file.restoredRevision(),
                log);
    }

    /**
     * Adds this member's own durable index. Entries of term 1 do not count: they come from the flags or a restore, and
     * no leader relies on them.
     */
    private AppliedIndexes withOwn(AppliedIndexes known) {
        return member.published().appliedTerm() > 1
                ? known.with(member.id(), member.applying().durableIndex(), file.restore())
                : known;
    }

    @Override
    protected boolean isNeeded() {
        return !(phase instanceof Replaying replaying) || member.published().appliedIndex() >= replaying.untilIndex();
    }

    private void called(DiallingPeer caller) {
        switch (phase) {
            case Replaying unused -> throw new Check.BrokenInvariant("a caller is judged by an outdated membership");
            case AwaitingCallers unused -> {
                formerPeers.called(caller);
                peers.called(caller);
            }
            case Forced unused -> {}
            case CatchingUp unused -> peers.called(caller);
            case CaughtUp unused -> {
                formerPeers.called(caller);
                if (file.isRestored() && !filter.isSoleVoter()) peers.called(caller);
            }
        }
    }

    private void listen(long now) {
        Check.that(!member.raft().leadership().local(), "it leads before former peers could call");
        boolean busy = saving || listening.connected().getAsBoolean();
        long leftNanos = enteredNanos + listening.nanos() - now;
        if (leftNanos > 0) {
            repeatIn(leftNanos);
        } else if (!formerPeers.waitsFor().isEmpty() && !notice.isReleased()) {
            formerPeers.askAll();
        } else if (!busy
                || now - enteredNanos >= LISTEN_NANOS_MAX
                || !filter.peers().isEmpty()) {
            enter(new CatchingUp());
            member.health().listens(false);
            filter.reconsider();
        }
    }

    /** A member without peers leaves its own progress out, and so writes nothing while it serves. */
    private void save(long now) {
        saveNanos = now + SAVE_NANOS;
        AppliedIndexes known = file.progress().only(filter.peers().keySet());
        if (!filter.peers().isEmpty()) {
            known = withOwn(known);
            file.foundedAlone(false);
        }
        file.progress(known);
        if (saving || !file.isUnsaved()) return;
        saving = true;
        offload.run(() -> {
            file.save();
            saving = false;
        });
    }

    @Override
    public void onClose() {
        file.close();
    }
}
