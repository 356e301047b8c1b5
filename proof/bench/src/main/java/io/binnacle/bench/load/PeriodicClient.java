package io.binnacle.bench.load;

import io.binnacle.prove.process.Waiting;
import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A client that does one thing at a fixed rate, on a thread and a connection of its own, until it is closed. Like a
 * kubelet, it skips the turns that pass while it waits.
 */
public final class PeriodicClient implements AutoCloseable {

    /** The client's request, which fails by throwing. */
    @FunctionalInterface
    public interface Turn {
        void take(Connection connection) throws IOException, InterruptedException;
    }

    private final Connection connection;
    private final Thread thread;
    private volatile LoadRecorder tally = new LoadRecorder();
    private volatile boolean closed;

    /** Starts immediately. */
    public PeriodicClient(int port, int perSecond, Turn turn) {
        connection = Connection.paced(port, "");
        long intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        thread = Thread.ofPlatform().name("probe").daemon().start(() -> run(turn, intervalNanos));
    }

    private void run(Turn turn, long intervalNanos) {
        while (!closed) {
            LoadRecorder current = tally;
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
        LoadRecorder next = new LoadRecorder();
        tally = next;
        return () -> next.result(0);
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Waiting.join(thread);
        connection.close();
    }
}
