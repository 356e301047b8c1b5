package io.binnacle.io;

/** Runs slow or blocking work (password hashing, reading a whole database) off the agent threads. */
@FunctionalInterface
public interface Offload {

    /**
     * Runs the work on another thread or, in a simulator, at a later step. As with an agent, an uncaught exception
     * stops the member; work for a single request forwards its exceptions to that request's loop instead.
     */
    void run(Runnable work);

    /**
     * Lets other offloaded work run. Long computations should call this every few milliseconds, since virtual threads
     * give up the CPU only when they block or yield.
     */
    // not just a scheduler hint: yielding unmounts a virtual thread
    @SuppressWarnings("ThreadPriorityCheck")
    static void pause() {
        Thread.yield();
    }
}
