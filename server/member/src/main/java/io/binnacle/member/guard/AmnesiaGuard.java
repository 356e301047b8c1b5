package io.binnacle.member.guard;

import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.consensus.Admission;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberWorld;
import io.binnacle.member.start.StartError;
import io.binnacle.member.transport.Caller;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The core agent that decides what a member may do between its start and its catching up, and ends it with
 * {@link Amnesia} if it proves to have lost its memory.
 *
 * <ol>
 *   <li>A sole voter on new or copied data first listens for {@link FormerPeers}.
 *   <li>The member takes a peer's messages once {@link PeerCheck} has asked what that peer knows of it.
 *   <li>On data that may be out of date, {@link Quarantine} limits whom it follows and elects.
 *   <li>Once it has caught up, the guard only keeps the evidence for the next start fresh. A restored member also goes
 *       on checking new peers, since a host with the old data may boot at any time.
 * </ol>
 */
public final class AmnesiaGuard implements Agent, Admission.Policy {

    /** Peers dial every 100 ms. */
    public static final long LISTEN_NANOS = 250_000_000L;
    /** The wait if someone has connected, whose first TLS handshake may be slow. */
    private static final long LISTEN_NANOS_MAX = 3_000_000_000L;

    private static final long SAVE_NANOS = 2_000_000_000L;

    /**
     * How a lone member waits for former peers before its first election.
     *
     * @param nanos how long; 0 for not at all
     * @param connected whether the peer port has a connection
     */
    public record Listening(long nanos, BooleanSupplier connected) {}

    private final LocalMember member;
    private final Admission admission;
    private final GuardFile file;
    private final Offload offload;
    private final Listening listening;
    private final Questions questions;
    private final Verdict verdict;
    private final PeerCheck peers;
    private final FormerPeers formerPeers;
    private final Quarantine quarantine;
    private final WaitNotice notice;
    /** The membership is not to be relied on until this entry is applied again. */
    private final long replayIndex;

    private final boolean forced;
    private boolean listens;
    private boolean started;
    private boolean caughtUp;
    private long startedNanos;
    private long dueNanos;
    private long saveNanos;
    private volatile boolean saving;
    /** As of the last look, for the peers. */
    private volatile LogEnd log;

    /**
     * Creates the guard, which is both an agent of the member and the policy of its {@link Admission}.
     *
     * @throws StartError if an earlier run found that the member has lost its memory
     */
    public AmnesiaGuard(LocalMember member, MemberWorld world, GuardFile file, PeerCalls calls, Listening listening)
            throws StartError, IOException {
        this.member = member;
        this.admission = member.consensus().admission();
        this.file = file;
        this.offload = world.offload();
        this.listening = listening;
        this.verdict = new Verdict(member, file);
        if (admission.isBlank() && !admission.isEmpty() && file.restore() == 0) {
            file.restored(member.clock().wallMillis());
        }
        verdict.check();
        this.log = LogEnd.of(admission);
        this.notice = new WaitNotice(member, world.disk(), file);
        this.questions = new Questions(member, calls);
        this.peers = new PeerCheck(member, file, questions);
        this.formerPeers = new FormerPeers(member, file, questions);
        this.quarantine = new Quarantine(member, file, questions, peers);
        this.replayIndex = member.consensus().committed();
        this.forced = member.setup().cluster().forceNewCluster() && !admission.isEmpty();
        // After a crash in its first moments, a founder knows its voters only once it has replayed its log.
        boolean founds = admission.isEmpty() && admission.peers().isEmpty();
        boolean alone = (admission.isSoleVoter() || founds) && !forced;
        this.listens = alone && listening.nanos() > 0 && (admission.isBlank() || file.isStale());
        if (alone && admission.isEmpty()) file.foundedAlone(true);
        this.dueNanos = member.clock().nanoTime();
        this.saveNanos = dueNanos;
    }

    @Override
    public boolean admits(long sender) {
        if (caughtUp) return file.restore() == 0 || peers.isVerified(sender);
        return !forced && peers.isVerified(sender) && !listens && quarantine.admitsMessages();
    }

    @Override
    public boolean supports(long lastTerm, long lastIndex) {
        return caughtUp || (!listens && quarantine.supports(new LogEnd(lastTerm, lastIndex)));
    }

    @Override
    public void logLost(long leader, long index) {
        throw verdict.of(
                member.id(),
                List.of(),
                peers.report(leader),
                "leader " + Member.hex(leader) + " holds its acknowledgement of entry " + index
                        + ", but its log ends at " + admission.lastIndex());
    }

    @Override
    public String name() {
        return "amnesia-guard";
    }

    @Override
    public int doWork() throws IOException {
        int work = questions.deliver();
        if (!isReplayed()) return work;
        long now = member.clock().nanoTime();
        if (!started) startedNanos = now;
        started = true;
        for (Caller caller = admission.nextCaller(); caller != null; caller = admission.nextCaller()) called(caller);
        if (!caughtUp && member.isReady()) {
            caughtUp = true;
            saveNanos = now;
            admission.reconsider();
        }
        if (file.isStale() && member.readiness().isDurable()) {
            file.stale(false);
            save(now);
        }
        if (now - dueNanos < 0) return work;
        dueNanos = now + (caughtUp ? SAVE_NANOS : member.setup().timing().tickNanos());
        log = LogEnd.of(admission);
        if (caughtUp || !forced) peers.askAll();
        if (now - saveNanos >= 0) save(now);
        if (!caughtUp) holdBack(now);
        return work + 1;
    }

    private void holdBack(long now) throws IOException {
        quarantine.look(notice.isReleased());
        if (listens) listen(now);
        if (listens || peers.conflict().isEmpty()) {
            notice.showWithRelease(listens ? formerPeers.waitsFor() : quarantine.waitsFor());
        } else {
            notice.show(peers.conflict());
        }
    }

    /** What this member tells its peers. Thread-safe. */
    PeerReport report() {
        return new PeerReport(withOwn(file.progress()), file.isStale(), !member.isReady(), file.restore(), log);
    }

    /** Entries of the first term come from the flags or a restore, and the member has promised nobody to keep them. */
    private Progress withOwn(Progress known) {
        return member.published().appliedTerm() > 1
                ? known.with(member.id(), member.durableIndex(), file.restore())
                : known;
    }

    private boolean isReplayed() {
        return started || member.published().appliedIndex() >= replayIndex;
    }

    private void called(Caller caller) {
        if (caughtUp || listens) formerPeers.called(caller);
        if (caughtUp ? file.restore() != 0 && !admission.isSoleVoter() : !forced) peers.called(caller);
    }

    private void listen(long now) {
        boolean busy = saving || listening.connected().getAsBoolean();
        long leftNanos = startedNanos + listening.nanos() - now;
        if (leftNanos > 0) {
            dueNanos = now + leftNanos;
        } else if (!formerPeers.waitsFor().isEmpty() && !notice.isReleased()) {
            formerPeers.ask();
        } else if (!busy
                || now - startedNanos >= LISTEN_NANOS_MAX
                || !admission.peers().isEmpty()) {
            listens = false;
            admission.reconsider();
        }
    }

    /** A member without peers leaves its own progress out, and so writes nothing while it serves. */
    private void save(long now) {
        saveNanos = now + SAVE_NANOS;
        Progress known = file.progress().only(admission.peers().keySet());
        if (!admission.peers().isEmpty()) {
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
    public long nextDeadlineNanos() {
        return isReplayed() ? dueNanos : Long.MAX_VALUE;
    }

    @Override
    public void onClose() {
        file.close();
    }
}
