package io.binnacle.embedded;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A started cluster, in this JVM or in a child. The public classes pass all their calls on to it. Thread-safe. */
interface Control {

    /** What the methods of the same names in {@link EtcdCluster} and {@link EtcdMember} do. */
    enum Operation {
        START_ALL,
        STOP_ALL,
        LEADER,
        HEAL,
        RESET,
        CLOSE,
        ID,
        IS_RUNNING,
        TO_STRING,
        START,
        STOP,
        RESTART,
        KILL,
        PAUSE,
        RESUME,
        CUT_OFF,
        RECONNECT,
        SLOW_DISK,
        JUMP_CLOCK,
        MAKE_LEADER
    }

    /** What never changes about a member. */
    record Address(String name, URI client, URI peer) {}

    List<Address> addresses();

    @Nullable
    Path certificate();

    /**
     * Returns the result as text, or the empty string if there is none. A member is given by its index.
     *
     * @param member ignored by operations on the whole cluster
     * @param span ignored by all but the slow disk and the clock
     */
    String perform(Operation operation, int member, Duration span);
}
