package io.binnacle.prove.process;

import java.time.Duration;

/** A server in a process of its own, or inside this JVM. Not thread-safe. */
public interface RunningServer extends AutoCloseable {
    /** Starts servers without waiting for them. */
    interface Launcher {
        RunningServer launch(ServerSetup setup) throws StartFailure;
    }

    /** Waits until it accepts clients. */
    void requireReady(Duration most) throws StartFailure;

    /** Stops it gracefully, and returns its exit code. */
    int stop();

    void kill();

    /** Terminates it by any means if it is still running. */
    @Override
    void close();
}
