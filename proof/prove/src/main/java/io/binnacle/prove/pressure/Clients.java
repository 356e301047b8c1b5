package io.binnacle.prove.pressure;

import java.io.IOException;

/** The clients of one role on one server, under a prefix of its own. */
sealed interface Clients permits Callers, Watchers, LeaseHolders, HungMemberWriters {

    /** Writes what must be there before the workload begins. */
    default void prepare(Connection writer) throws IOException, InterruptedException {}

    /** Returns when all clients have ended. {@code writer} is a connection that is not the group's. */
    void run(Group group, GrpcConnection writer, Tally tally);

    /** Checks afterwards that the writes which were acknowledged are there. */
    default void verify(Connection reader) throws IOException, InterruptedException {}
}
