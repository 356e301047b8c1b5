package io.binnacle.bench.load;

import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A client that does one thing at a fixed rate, on a thread and a connection of its own, until it is closed. Like a
 * kubelet, it skips the turns that pass while it waits.
 */
public final class Probe implements AutoCloseable {

    /** What it does. It fails by throwing. */
    @FunctionalInterface
    public interface Turn {
        /** Takes one turn. */
        void take(Connection connection) throws IOException, InterruptedException;
    }

    private final Connection connection;
    private final Thread thread;
    private volatile Tally tally = new Tally();
    private volatile boolean closed;

    /** Starts immediately. */
    public Probe(int port, int perSecond, Turn turn) {
        connection = Connection.paced(port, "");
        long intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        thread = Thread.ofPlatform().name("probe").daemon().start(() -> run(turn, intervalNanos));
    }

    private void run(Turn turn, long intervalNanos) {
        while (!closed) {
            Tally current = tally;
            long beganNanos = System.nanoTime();
            try {
                turn.take(connection);
                current.ended(Status.OK, beganNanos);
            } catch (IOException failed) {
                current.ended(Status.UNKNOWN.withDescription(failed.getMessage()), beganNanos);
            } catch (InterruptedException _) {
                return; // closed
            }
            LockSupport.parkNanos(beganNanos + intervalNanos - System.nanoTime());
        }
    }

    /** Begins a phase, and returns a function that gives the result of all turns that began in it and have ended. */
    public Supplier<LoadResult> phase() {
        Tally next = new Tally();
        tally = next;
        return () -> next.result(0);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        connection.close();
    }
}
