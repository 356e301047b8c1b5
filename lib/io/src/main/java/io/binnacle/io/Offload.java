package io.binnacle.io;

/**
 * Runs what may take long or block (password hashing, name look-ups, reading a whole database) off every agent's
 * thread.
 */
@FunctionalInterface
public interface Offload {

    /**
     * Runs the work on some other thread; in a simulator, at some later step. What it throws ends the member, as with
     * an agent; work for a single request passes that on to the request's loop instead.
     */
    void run(Runnable work);

    /**
     * Lets other off-loaded work run. To be called every few milliseconds by work that computes for long: virtual
     * threads share the processors only where they wait or say so.
     */
    // no guess at the scheduler: to yield is what takes a virtual thread off its carrier
    @SuppressWarnings("ThreadPriorityCheck")
    static void pause() {
        Thread.yield();
    }
}
