package io.binnacle.rpc.netty;

import io.binnacle.rpc.Loop;

/**
 * A per-request view of an event loop: an exception thrown by one of its tasks fails that request.
 *
 * @param whole the underlying loop
 * @param owner the request
 */
record CallLoop(NettyLoop whole, Owner owner) implements Loop {

    /** A request whose tasks run on a loop. */
    interface Owner {
        /** See {@link Loop#hasRoomFor}. */
        default boolean hasRoomFor(long messageBytes, long waitedNanos) {
            return true;
        }

        /** See {@link Loop#hasBacklog}. */
        default boolean hasBacklog() {
            return false;
        }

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
    public boolean hasRoomFor(long messageBytes, long waitedNanos) {
        return owner.hasRoomFor(messageBytes, waitedNanos);
    }

    @Override
    public boolean hasBacklog() {
        return owner.hasBacklog();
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
    public int count() {
        return whole.count();
    }

    @Override
    public long nanoTime() {
        return whole.nanoTime();
    }
}
