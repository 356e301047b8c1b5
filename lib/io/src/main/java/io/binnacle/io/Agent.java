package io.binnacle.io;

/**
 * A single-threaded duty cycle. Its owner decides whether it gets its own thread, shares one or is driven by a
 * simulator. Called by one thread at a time.
 */
public interface Agent {

    /** Name for threads and logs. */
    String name();

    /**
     * Runs one cycle, processing a bounded amount of pending work.
     *
     * @return the amount of work done; 0 means there was nothing to do, and the caller may idle until woken or until
     *     {@link #nextDeadlineNanos()}
     * @throws Exception if the agent cannot continue; the caller stops the member and reports the cause
     */
    int doWork() throws Exception;

    /**
     * The {@link Clock#nanoTime()} at which the next cycle is due even without a wake-up, or {@link Long#MAX_VALUE} for
     * never.
     */
    default long nextDeadlineNanos() {
        return Long.MAX_VALUE;
    }

    /** Called once, on the agent's thread, when the agent stops. */
    default void onClose() throws Exception {}
}
