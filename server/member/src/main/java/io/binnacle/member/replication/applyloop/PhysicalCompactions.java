package io.binnacle.member.replication.applyloop;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Checkpoint;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.CompactionJob;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Callers waiting for a compaction to free its space. They get a response once the freed space is visible, which
 * requires a commit; one commit serves all callers whose deletions have finished. Part of the apply agent, though the
 * commit completes on the committer.
 */
final class PhysicalCompactions {

    private final Backend backend;
    private final Consumer<PendingReply> tell;
    private final Set<PendingReply> deleting = new LinkedHashSet<>();
    private final List<PendingReply> freed = new ArrayList<>();
    /** Whether a commit is in progress. Cleared by the committer. */
    private volatile boolean committing;

    private volatile boolean closed;

    /** {@code tell} delivers responses and may be called on any agent's thread. */
    PhysicalCompactions(Backend backend, Consumer<PendingReply> tell) {
        this.backend = backend;
        this.tell = tell;
    }

    /** Holds a response until the job finishes. Returns false if the job has too many waiters. */
    boolean add(PendingReply answer, CompactionJob job) {
        deleting.add(answer);
        boolean taken = job.onFinished(() -> {
            if (deleting.remove(answer)) freed.add(answer);
        });
        if (!taken) deleting.remove(answer);
        return taken;
    }

    /**
     * Starts a commit if any caller needs one. On completion it wakes this agent to serve callers that arrived in the
     * meantime.
     */
    void commit() {
        if (freed.isEmpty() || committing) return;
        List<PendingReply> now = List.copyOf(freed);
        freed.clear();
        committing = true;
        Checkpoint checkpoint = backend.checkpoint();
        checkpoint.onSettled(() -> {
            boolean committed = checkpoint.state() == Checkpoint.State.READY;
            checkpoint.close();
            committing = false;
            for (PendingReply answer : now) tell.accept(committed || !closed ? answer : answer.with(Refusal.STOPPED));
        });
    }

    /**
     * Completes the waiting callers after the database is replaced: the compacted revisions are no longer readable, as
     * they requested.
     */
    void replaced() {
        for (PendingReply answer : deleting) tell.accept(answer);
        deleting.clear();
    }

    /** Fails all waiting callers on shutdown. A commit in progress still reports its outcome. */
    void close() {
        closed = true;
        for (PendingReply answer : deleting) tell.accept(answer.with(Refusal.STOPPED));
        for (PendingReply answer : freed) tell.accept(answer.with(Refusal.STOPPED));
        deleting.clear();
        freed.clear();
    }

    int size() {
        return deleting.size() + freed.size() + (committing ? 1 : 0);
    }
}
