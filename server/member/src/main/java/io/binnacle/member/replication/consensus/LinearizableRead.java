package io.binnacle.member.replication.consensus;

import io.binnacle.member.state.commands.Refusal;
import java.util.function.Consumer;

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

    /** A reader with a function for each outcome. */
    record Callbacks(boolean readsState, Runnable onReady, Consumer<Refusal> onRefusal) implements LinearizableRead {
        @Override
        public void ready() {
            onReady.run();
        }

        @Override
        public void refused(Refusal why) {
            onRefusal.accept(why);
        }
    }
}
