package io.binnacle.prove.cases;

import io.binnacle.prove.process.StartFailure;
import java.time.Duration;

/** A server started for a case. Not thread-safe. */
interface CaseServer extends AutoCloseable {
    /** Waits until it accepts clients. */
    void awaitReady(Duration most) throws StartFailure;

    /** Stops it gracefully. */
    void stop();

    /** Kills it immediately. */
    void kill();

    /** Terminates it by any means if it is still running. */
    @Override
    void close();
}
