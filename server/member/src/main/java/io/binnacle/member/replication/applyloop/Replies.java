package io.binnacle.member.replication.applyloop;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.backend.Backend;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.state.commands.Applier;
import io.binnacle.member.state.commands.ConfChanges;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.CompactionJob;
import io.binnacle.mvcc.UnreadAnswers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds the outcomes of applied entries until their callers may see them. Part of the apply agent. */
public final class Replies {

    private final PendingCalls pending;
    private final RequestEnds ends;
    private final Clock clock;
    private final long heldBytesMax;
    /** Responses held until the state is published. */
    private final List<PendingReply> answers = new ArrayList<>();

    /** Responses to membership changes, held until the core has put the changes into effect. */
    private final List<PendingReply> changeAnswers = new ArrayList<>();

    private final PhysicalCompactions compactions;
    private final UnreadAnswers unread = new UnreadAnswers();
    /** The size of the bodies in {@link #answers}. */
    private long heldBytes;

    /** Holds as many bytes of responses as the core hands out of entries, which the last may exceed. */
    public Replies(Backend backend, PendingCalls pending, RequestEnds ends, Clock clock, MemberLimits limits) {
        this.heldBytesMax = limits.raft().applyingBytesMax();
        this.pending = pending;
        this.ends = ends;
        this.clock = clock;
        this.compactions = new PhysicalCompactions(backend, answer -> tell(answer, clock.nanoTime()));
    }

    /** Claims the local call that waits for a request, if any. Pass it to {@link #applied}. */
    @Nullable
    Proposal claim(RaftRequest request) {
        return pending.take(request.requestId());
    }

    /** Records the outcome of a request that took {@code nanos} to apply. */
    void applied(RaftRequest request, @Nullable Proposal waiting, Applier.Applied applied, long nanos) {
        ends.slow().applied(request, applied.outcome(), nanos);
        if (waiting == null) return;
        PendingReply answer = new PendingReply(waiting, request.kind(), applied.outcome());
        CompactionJob physical = applied.physical();
        if (physical == null) {
            answers.add(answer);
            if (applied.outcome() instanceof Outcome.Done done) {
                heldBytes += done.body().length();
                if (done.answer() != null) unread.add(done.answer());
            }
        } else if (!compactions.add(answer, physical)) {
            answers.add(answer.with(Refusal.TOO_MANY_REQUESTS));
        }
    }

    void changed(ConfChanges.Applied applied) {
        Proposal waiting = pending.take(applied.requestId());
        if (waiting != null) changeAnswers.add(new PendingReply(waiting, RaftRequest.Kind.NONE, applied.outcome()));
    }

    /** Whether the responses must be sent before another entry is applied. */
    boolean full() {
        return heldBytes >= heldBytesMax;
    }

    /** Responds to ordinary requests. Call once their changes are published. */
    void send() {
        if (answers.isEmpty()) return;
        long now = clock.nanoTime();
        for (PendingReply answer : answers) tell(answer, now);
        answers.clear();
        heldBytes = 0;
    }

    /** Returns a task that responds to the callers whose membership changes were applied. */
    Runnable takeChangeAnswers() {
        List<PendingReply> now = List.copyOf(changeAnswers);
        changeAnswers.clear();
        return () -> now.forEach(PendingReply::tell);
    }

    /** The callers waiting for a compaction to free its space. */
    PhysicalCompactions compactions() {
        return compactions;
    }

    /** The responses whose pairs their callers have yet to read. */
    UnreadAnswers unread() {
        return unread;
    }

    int size() {
        return answers.size() + changeAnswers.size() + compactions.size();
    }

    /** Fails all held responses on shutdown. */
    void close() {
        for (PendingReply answer : answers) answer.with(Refusal.STOPPED).tell();
        for (PendingReply answer : changeAnswers) answer.with(Refusal.STOPPED).tell();
        answers.clear();
        changeAnswers.clear();
        compactions.close();
        unread.close();
    }

    private void tell(PendingReply answer, long nowNanos) {
        answer.tell();
        ends.answered(answer.proposal(), answer.kind(), nowNanos);
    }
}
