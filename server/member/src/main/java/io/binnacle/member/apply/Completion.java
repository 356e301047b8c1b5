package io.binnacle.member.apply;

/**
 * Takes the outcome of a command, once. Called by the agent that has it, mostly the apply agent: hand it on to the
 * call's loop and return.
 */
@FunctionalInterface
public interface Completion {

    /** The command was carried out or refused. */
    void complete(Outcome outcome);

    /**
     * Whether somebody still waits for the outcome: asked, on any agent's thread, before a command that has waited long
     * enters the log.
     */
    default boolean wanted() {
        return true;
    }
}
