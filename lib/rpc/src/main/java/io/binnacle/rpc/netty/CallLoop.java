package io.binnacle.rpc.netty;

import io.binnacle.rpc.Loop;
import io.binnacle.rpc.flow.Buffers;
import org.jspecify.annotations.Nullable;

/**
 * A per-request view of an event loop: an exception thrown by one of its tasks fails that request.
 *
 * @param whole the underlying loop
 * @param owner the request
 * @param account that of the request's connection; null for a request that this process makes
 * @param slices those of the request's connection; null unless it carries gRPC calls
 */
record CallLoop(
        NettyLoop whole,
        Owner owner,
        Buffers.@Nullable Account account,
        @Nullable TimeSlices slices) implements Loop {

    /** Sending this much takes a loop about a millisecond. */
    private static final int BACKLOG_BYTES = 1 << 20;

    /** A request whose tasks run on a loop. */
    interface Owner {
        /** Called when work for this request starts on another thread. Thread-safe. */
        default void asideBegins() {}

        /** Called when that work ends, successfully or not. Thread-safe. */
        default void asideEnds() {}

        /**
         * Reports an exception thrown on behalf of this request and fails the request. Called on the loop; never
         * throws.
         */
        void broken(Throwable thrown);
    }

    private record Task(Runnable work, Owner owner) implements Runnable {
        @Override
        public void run() {
            try {
                work.run();
            } catch (RuntimeException | Error thrown) { // the loop's other requests continue
                owner.broken(thrown);
            }
        }
    }

    @Override
    public void execute(Runnable task) {
        whole.execute(new Task(task, owner));
    }

    @Override
    public void giveWay(Runnable step) {
        whole.giveWay(new Task(step, owner));
    }

    @Override
    public void inSlice(Runnable work) {
        if (slices == null) {
            work.run();
        } else {
            slices.add(new Task(work, owner));
        }
    }

    @Override
    public Runnable elsewhere(Runnable work) {
        owner.asideBegins();
        Runnable reported = Loop.super.elsewhere(work);
        return () -> {
            try {
                reported.run();
            } finally {
                owner.asideEnds();
            }
        };
    }

    @Override
    public boolean hasBacklog() {
        return account != null && account.backlogBytes() > BACKLOG_BYTES;
    }

    @Override
    public boolean inLoop() {
        return whole.inLoop();
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        return whole.schedule(new Task(task, owner), delayNanos);
    }

    @Override
    public int index() {
        return whole.index();
    }

    @Override
    public long nanoTime() {
        return whole.nanoTime();
    }
}
