package io.binnacle.prove.pressure;

import java.io.IOException;

/** Plays one role on one server, under a prefix of its own. */
sealed interface Player permits Callers, Watchers, LeaseHolders {

    /** Writes what must be there before the crowd begins. */
    default void prepare(Connection writer) throws IOException, InterruptedException {}

    /** Returns when all clients have ended. {@code writer} is a connection that is not the group's. */
    void play(Group group, GrpcConnection writer, Tally tally);
}
