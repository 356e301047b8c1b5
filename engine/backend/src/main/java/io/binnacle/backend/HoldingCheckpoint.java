package io.binnacle.backend;

import io.binnacle.base.Check;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoint lifecycle, independent of the resource held: waiting, then ready or failed, then closed. Each
 * transition happens at most once. Thread-safe.
 */
abstract class HoldingCheckpoint<H> implements Checkpoint {
    private final long index;
    private final long term;
    private final SettleAction action = new SettleAction();
    private State state = State.WAITING;
    private @Nullable H held;

    HoldingCheckpoint(long index, long term) {
        this.index = index;
        this.term = term;
    }

    /** Acquires the resource that the checkpoint will hold. */
    abstract void hold(H what);

    /** Called on close; {@code what} is the held resource, or null if there was none. */
    abstract void closed(@Nullable H what);

    /** Acquires the resource and marks the checkpoint ready. Does nothing if it is already closed. */
    final void ready(H what) {
        synchronized (this) {
            if (state != State.WAITING) return;
            hold(what);
            held = what;
            state = State.READY;
        }
        action.settle();
    }

    final void fail() {
        synchronized (this) {
            if (state != State.WAITING) return;
            state = State.FAILED;
        }
        action.settle();
    }

    /** The held resource; available only while the checkpoint is ready. */
    final synchronized H held() {
        H now = held;
        if (now == null) throw new Check.BrokenInvariant("cannot read a checkpoint in state " + state);
        return now;
    }

    @Override
    public final long index() {
        return index;
    }

    @Override
    public final long term() {
        return term;
    }

    @Override
    public final synchronized State state() {
        return state;
    }

    @Override
    public final void onSettled(Runnable next) {
        action.add(next);
    }

    @Override
    public final void close() {
        H last;
        synchronized (this) {
            if (state == State.CLOSED) return;
            state = State.CLOSED;
            last = held;
            held = null;
        }
        closed(last);
        action.settle();
    }
}
