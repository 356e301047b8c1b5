package io.binnacle.member.consensus;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Checkpoint;
import io.binnacle.member.apply.Refusal;
import io.binnacle.mvcc.CompactionJob;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Those who wait until a compaction has freed its space: they are told when that shows, which takes a commit, one for
 * all whose deletions are through. A part of the apply agent; the committer ends the commit.
 */
final class PhysicalCompactions {

    private final Backend backend;
    private final Consumer<Answer> tell;
    private final Set<Answer> deleting = new LinkedHashSet<>();
    private final List<Answer> freed = new ArrayList<>();
    /** Whether a commit for some is under way; ended by the committer. */
    private volatile boolean committing;

    private volatile boolean closed;

    /** {@code tell} takes answers on any agent's thread. */
    PhysicalCompactions(Backend backend, Consumer<Answer> tell) {
        this.backend = backend;
        this.tell = tell;
    }

    /** Keeps an answer until the job is through; false if too many wait for it. */
    boolean add(Answer answer, CompactionJob job) {
        deleting.add(answer);
        boolean taken = job.onFinished(() -> {
            if (deleting.remove(answer)) freed.add(answer);
        });
        if (!taken) deleting.remove(answer);
        return taken;
    }

    /** Begins a commit if somebody waits for one; it wakes this agent for those that come meanwhile. */
    void commit() {
        if (freed.isEmpty() || committing) return;
        List<Answer> now = List.copyOf(freed);
        freed.clear();
        committing = true;
        Checkpoint checkpoint = backend.checkpoint();
        checkpoint.onSettled(() -> {
            boolean committed = checkpoint.state() == Checkpoint.State.READY;
            checkpoint.close();
            committing = false;
            for (Answer answer : now) tell.accept(committed || !closed ? answer : answer.with(Refusal.STOPPED));
        });
    }

    /** Another database has taken this one's place: nothing below is readable any more, which is what was asked. */
    void replaced() {
        for (Answer answer : deleting) tell.accept(answer);
        deleting.clear();
    }

    /** Refuses all: the member stops. A commit under way still tells what came of it. */
    void close() {
        closed = true;
        for (Answer answer : deleting) tell.accept(answer.with(Refusal.STOPPED));
        for (Answer answer : freed) tell.accept(answer.with(Refusal.STOPPED));
        deleting.clear();
        freed.clear();
    }

    int size() {
        return deleting.size() + freed.size() + (committing ? 1 : 0);
    }
}
