package io.binnacle.io;

/** Wakes an idle agent; cheap if the agent is busy. Thread-safe. */
@FunctionalInterface
public interface Waker {

    /** Ensures that the agent runs another cycle soon. */
    void wake();
}
