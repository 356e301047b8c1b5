package io.binnacle.rpc.netty;

import java.util.function.Predicate;

/** The shutdown operations of a connection of either protocol. Call on the connection's loop. */
interface ServedConnection {

    /** Stops accepting calls and closes once the in-flight ones have finished. */
    void drain();

    /** Ends all calls and closes. */
    void stop();

    /** Whether no request is in progress. */
    boolean isIdle();

    /** Fails the open requests on these paths. */
    void end(Predicate<String> paths);
}
