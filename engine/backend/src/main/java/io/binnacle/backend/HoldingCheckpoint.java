package io.binnacle.backend;

import io.binnacle.base.Check;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint's course, whatever it holds once it is ready: it waits, is ready or has failed, and is closed, of which
 * each happens at most once. Safe for all threads.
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

    /** Takes hold of what the checkpoint will hold. */
    abstract void hold(H what);

    /** It is closed; {@code what} was held, null if nothing was. */
    abstract void closed(@Nullable H what);

    /** Holds this and is ready; if it was closed before, nothing happens. */
    final void ready(H what) {
        synchronized (this) {
            if (state != State.WAITING) return;
            hold(what);
            held = what;
            state = State.READY;
        }
        action.settle();
    }

    /** There will be nothing to hold. */
    final void fail() {
        synchronized (this) {
            if (state != State.WAITING) return;
            state = State.FAILED;
        }
        action.settle();
    }

    /** What it holds; only while it is ready. */
    final synchronized H held() {
        H now = held;
        if (now == null) throw new Check.BrokenInvariant("a checkpoint is read that is " + state);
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
