package io.binnacle.member.cluster;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.Completion;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import java.util.Queue;
import java.util.function.Consumer;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;

/**
 * The core agent that gives a task one round per period while this member leads. Rounds do not overlap. Each belongs to
 * the term in which it began, so what it decides never reaches a later leader.
 */
public final class LeaderDuty implements Agent {

    private static final int INBOX_MAX = 64;

    /** What a duty does when its period has passed. Runs on the core thread and must not block. */
    @FunctionalInterface
    public interface Task {
        /** Begins a round, which lasts until all of its {@link Round#await} callbacks have run. */
        void lead(Round round);

        /** Called instead on a member that does not lead. */
        default void follow() {}
    }

    private final String name;
    private final LocalMember member;
    private final long periodNanos;
    private final Task task;
    private final Queue<Runnable> inbox = new MpscVarHandleArrayQueue<>(INBOX_MAX);

    private long dueNanos;
    private int awaited;

    /** The first period begins now. One that is not positive turns the duty off. */
    public LeaderDuty(String name, LocalMember member, long periodNanos, Task task) {
        this.name = name;
        this.member = member;
        this.periodNanos = periodNanos;
        this.task = task;
        dueIn(periodNanos);
    }

    /** One run of the task. Confined to the core thread. */
    public final class Round {
        private final long term;

        private Round(long term) {
            this.term = term;
        }

        /** Whether this member still leads in the round's term. */
        public boolean leads() {
            Leadership now = member.consensus().leadership();
            return now.local() && now.term() == term;
        }

        /** Returns a callback that some thread must call once. It runs {@code then} on the core thread. */
        public <T> Consumer<T> await(Consumer<T> then) {
            awaited++;
            return result -> {
                Check.that(inbox.offer(() -> then.accept(result)), "a round awaits too many results");
                member.agents().wakeCore();
            };
        }

        /** Proposes a request, which is dropped unless this member still leads in the round's term. */
        public void propose(Kind kind, Bytes request, Completion then) {
            member.proposals().proposeAsLeader(kind, request, Identity.NONE, term, then);
        }

        /** Lets the next period end this long from now. */
        public void repeatIn(long nanos) {
            dueIn(nanos);
        }
    }

    /** Ends the current period now, unless a round is under way. Returns whether it did. Core thread only. */
    boolean hasten() {
        if (awaited == 0) dueIn(0);
        return awaited == 0;
    }

    private void dueIn(long nanos) {
        dueNanos = member.clock().nanoTime() + nanos;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int doWork() {
        if (periodNanos <= 0) return 0;
        int work = 0;
        for (Runnable step = inbox.poll(); step != null; step = inbox.poll()) {
            awaited--;
            step.run();
            work++;
        }
        if (member.clock().nanoTime() - dueNanos < 0) return work;
        dueIn(periodNanos);
        if (awaited == 0) begin(member.consensus().leadership());
        return work + 1;
    }

    private void begin(Leadership now) {
        if (now.local()) {
            task.lead(new Round(now.term()));
        } else {
            task.follow();
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return periodNanos <= 0 ? Long.MAX_VALUE : dueNanos;
    }
}
