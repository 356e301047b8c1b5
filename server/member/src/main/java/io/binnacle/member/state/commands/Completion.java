package io.binnacle.member.state.commands;

/**
 * Receives a command's outcome, once. Called by the agent that produced it, usually the apply agent, so implementations
 * should hand it to the call's loop and return.
 */
@FunctionalInterface
public interface Completion {

    /** The command was applied or rejected. */
    void complete(Outcome outcome);

    /**
     * Whether the caller is still waiting for the outcome. Checked on the core thread, while a membership change is
     * queued and as it leaves the queue.
     */
    default boolean wanted() {
        return true;
    }

    /** The address of the client that waits; empty if the member itself does. */
    default String address() {
        return "";
    }
}
