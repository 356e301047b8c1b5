package io.binnacle.prove.cases;

import io.binnacle.prove.process.StartFailure;
import java.time.Duration;

/** A server of a case that was started. One thread. */
interface CaseServer extends AutoCloseable {
    /** Waits until it lets clients in. */
    void awaitReady(Duration most) throws StartFailure;

    /** Ends it in order. */
    void stop();

    /** Ends it at once. */
    void kill();

    /** Ends it in any way, if it is still there. */
    @Override
    void close();
}
