package io.binnacle.member.replication.consensus;

import io.binnacle.member.state.commands.Refusal;

/** A reader waiting for the published state to be recent enough. Called back once, on any thread. */
public interface LinearizableRead {

    /** The latest published state includes every write acknowledged before the read was requested. */
    void ready();

    /** Whether it waits for the state. If not, it is ready as soon as a quorum has confirmed the leader. */
    default boolean readsState() {
        return true;
    }

    /** The read cannot be served in time. */
    void refused(Refusal why);
}
