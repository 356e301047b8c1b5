package io.binnacle.member.guard;

import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.consensus.Admission;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.start.StartError;
import io.binnacle.member.transport.Caller;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The core agent that decides what a member may do between its start and its catching up, and ends it with
 * {@link Amnesia} if it proves to have lost its memory. Later it only keeps the evidence for the next start fresh.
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
    private final Witnesses witnesses;
    private final FormerPeers formerPeers;
    private final Quarantine quarantine;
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

    /**
     * Creates the guard, which is both an agent of the member and the policy of its {@link Admission}.
     *
     * @throws StartError if an earlier run found that the member has lost its memory
     */
    public AmnesiaGuard(LocalMember member, GuardFile file, PeerCalls calls, Offload offload, Listening listening)
            throws StartError {
        this.member = member;
        this.admission = member.consensus().admission();
        this.file = file;
        this.offload = offload;
        this.listening = listening;
        this.verdict = new Verdict(member, file);
        verdict.check();
        this.questions = new Questions(member, calls);
        this.witnesses = new Witnesses(member, file, questions);
        this.formerPeers = new FormerPeers(member, file, questions);
        this.quarantine = new Quarantine(member, file, questions, witnesses);
        this.replayIndex = member.consensus().committed();
        this.forced = member.setup().cluster().forceNewCluster() && !admission.isEmpty();
        // After a crash in its first moments, a founder knows its voters only once it has replayed its log.
        boolean founds = admission.isEmpty() && admission.peers().isEmpty();
        boolean alone = (admission.isSoleVoter() || founds) && !forced;
        this.listens = alone && listening.nanos() > 0 && (admission.isBlank() || file.isCopy());
        if (alone && admission.isEmpty()) file.foundedAlone(true);
        this.dueNanos = member.clock().nanoTime();
        this.saveNanos = dueNanos;
    }

    @Override
    public boolean admits(long sender) {
        return caughtUp || (!forced && witnesses.vouches(sender) && !listens && quarantine.admitsMessages());
    }

    @Override
    public boolean elects() {
        return caughtUp || (!listens && quarantine.isOver());
    }

    @Override
    public void logLost(long leader, long index) {
        throw verdict.of(
                member.id(),
                List.of(),
                "leader " + Member.hex(leader) + " holds its acknowledgement of entry " + index
                        + ", but its log ends at " + admission.lastIndex());
    }

    @Override
    public String name() {
        return "amnesia-guard";
    }

    @Override
    public int doWork() {
        int work = questions.deliver();
        if (!isReplayed()) return work;
        long now = member.clock().nanoTime();
        if (!started) startedNanos = now;
        started = true;
        for (Caller caller = admission.nextCaller(); caller != null; caller = admission.nextCaller()) called(caller);
        if (!caughtUp && member.isReady()) {
            caughtUp = true;
            file.caughtUp();
            saveNanos = now;
            admission.reconsider();
        }
        if (now - dueNanos < 0) return work;
        dueNanos = now + (caughtUp ? SAVE_NANOS : member.setup().timing().tickNanos());
        if (caughtUp || !forced) witnesses.askAll();
        if (now - saveNanos >= 0) save(now);
        if (!caughtUp) quarantine.look();
        if (listens) listen(now);
        return work + 1;
    }

    private boolean isReplayed() {
        return started || member.published().appliedIndex() >= replayIndex;
    }

    private void called(Caller caller) {
        if (caughtUp) {
            formerPeers.calledLate(caller);
        } else if (!forced) {
            if (listens) formerPeers.calledEarly(caller);
            witnesses.called(caller);
        }
    }

    private void listen(long now) {
        boolean busy = saving || listening.connected().getAsBoolean();
        long leftNanos = startedNanos + listening.nanos() - now;
        if (leftNanos > 0) {
            dueNanos = now + leftNanos;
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
            known = known.with(member.id(), member.durableIndex());
            file.foundedAlone(false);
        }
        file.progress(known);
        if (saving || !file.isStale()) return;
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
