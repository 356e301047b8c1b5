package io.binnacle.member.replication.cluster;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.SnapshotStage;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A core agent that does one round of work per period, and gets the results of other threads through its inbox. Rounds
 * do not overlap. Each belongs to the term in which it began, so what a leader decides never reaches its successor.
 * Nothing in a duty may block.
 */
public abstract class Duty implements Agent {

    /** Takes a result on the core thread. An exception stops the member. */
    @FunctionalInterface
    public interface Handler<T extends @Nullable Object> {
        /** Called once. */
        void accept(T result) throws IOException;
    }

    private interface Delivery {
        void run() throws IOException;
    }

    /** The member that has this duty. */
    protected final LocalMember member;

    private final String name;
    private final long periodNanos;
    /** Bounded by the callbacks that the duty has given out. */
    private final Queue<Delivery> inbox = new ConcurrentLinkedQueue<>();

    private long dueNanos;
    private long term;
    private int awaited;
    /** Whether no round can begin for now. Raft's ticks then bring the next turn soon enough. */
    private boolean deferred;

    /** The first period begins now. */
    protected Duty(String name, LocalMember member, long periodNanos) {
        this.name = name;
        this.member = member;
        this.periodNanos = periodNanos;
        repeatIn(periodNanos);
    }

    /** Begins a round, which lasts until all of its {@link #await} callbacks have run. */
    protected abstract void round() throws IOException;

    /** Whether a round that is due may begin. If not, it begins in the first turn in which it may. */
    protected boolean isNeeded() {
        return true;
    }

    /** Looks for what cannot wait for the period. Called in every turn of the core, so it must be cheap. */
    protected void turn() throws IOException {}

    /** Returns a callback that any thread may call once, and that runs the handler on the core thread. Thread-safe. */
    public final <T extends @Nullable Object> Consumer<T> onCore(Handler<T> handler) {
        return result -> {
            inbox.add(() -> handler.accept(result));
            member.agents().wakeCore();
        };
    }

    /** Like {@link #onCore}, but the callback must be called: no round begins until then. Core thread only. */
    protected final <T extends @Nullable Object> Consumer<T> await(Handler<T> handler) {
        awaited++;
        return onCore(result -> {
            awaited--;
            handler.accept(result);
        });
    }

    /** Takes a linearizable read within this round, and runs the step on the core thread if that succeeds. */
    protected final void afterRead(Runnable step) {
        Consumer<Runnable> next = await(Runnable::run);
        member.raft().readBarrier(() -> next.accept(step), why -> next.accept(() -> {}));
    }

    /** Makes the next round due this long from now. */
    protected final void repeatIn(long nanos) {
        dueNanos = member.clock().nanoTime() + nanos;
    }

    /** The term in which the last round began. */
    protected final long term() {
        return term;
    }

    /** Whether this member leads in that term. One that installs a snapshot has no state to decide on. */
    protected final boolean leads() {
        Leadership now = member.raft().leadership();
        return now.local() && now.term() == term && member.raft().snapshotStage() == SnapshotStage.INSTALLED;
    }

    /** Proposes a request, which is dropped unless this member still leads in that term. */
    protected final void propose(Kind kind, Bytes request, Consumer<Outcome> then) {
        member.proposals().proposeAsLeader(kind, request, Identity.NONE, term, then::accept);
    }

    /** Hands leadership over, if this member still leads in that term. */
    protected final void handOver(long heir) {
        if (heir == NodeId.NONE) return;
        member.published().leases().expectHandover(term);
        member.raft().transferLeadership(heir, term);
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final int doWork() throws IOException {
        int work = 0;
        for (Delivery next = inbox.poll(); next != null; next = inbox.poll(), work++) next.run();
        turn();
        deferred = awaited > 0 || !isNeeded();
        if (deferred || member.clock().nanoTime() - dueNanos < 0) return work;
        repeatIn(periodNanos);
        term = member.raft().leadership().term();
        round();
        return work + 1;
    }

    @Override
    public final long nextDeadlineNanos() {
        return deferred ? Long.MAX_VALUE : dueNanos;
    }
}
