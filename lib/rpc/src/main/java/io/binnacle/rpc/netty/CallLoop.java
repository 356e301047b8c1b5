package io.binnacle.rpc.netty;

import io.binnacle.rpc.Loop;

/**
 * An event loop as one request's services see it: what their tasks throw ends that request.
 *
 * @param whole the loop itself
 * @param owner the request
 */
record CallLoop(NettyLoop whole, Owner owner) implements Loop {

    /** A request whose tasks run on a loop. */
    interface Owner {
        /** Work for this request on another thread begins; any thread. */
        default void asideBegins() {}

        /** That work has ended, however it did; any thread. */
        default void asideEnds() {}

        /**
         * Something was thrown on behalf of this request: reports it and ends the request. On the loop; throws nothing.
         */
        void broken(Throwable thrown);
    }

    private record Task(Runnable work, Owner owner) implements Runnable {
        @Override
        public void run() {
            try {
                work.run();
            } catch (RuntimeException | Error thrown) { // the other requests of this loop go on
                owner.broken(thrown);
            }
        }
    }

    @Override
    public void execute(Runnable task) {
        whole.execute(new Task(task, owner));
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
