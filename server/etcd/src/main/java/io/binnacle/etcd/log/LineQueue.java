package io.binnacle.etcd.log;

import io.binnacle.base.Threads;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Queues lines for one output and writes them on a dedicated thread, so that a stuck reader does not block callers.
 * Lines are dropped if the queue is full or the write fails, and the next line written is preceded by a notice of how
 * many were lost. Thread-safe.
 */
final class LineQueue {

    /** Maximum queued bytes. */
    private static final long BYTES_MAX = 4 << 20;
    /**
     * How long all lines together wait for queue space, until the output has caught up. The callers include the threads
     * that carry heartbeats, and clients decide how much is logged.
     */
    private static final long ROOM_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A line and the number of lines dropped before it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Waiting(long missing, byte[] line) {}

    private final LineOutput output;
    private final LongFunction<byte[]> missingLine;

    // Guarded by this.
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long given;
    private long done;
    private long missing;
    private long patienceNanos = ROOM_NANOS;
    private boolean closed;

    private LineQueue(LineOutput output, LongFunction<byte[]> missingLine) {
        this.output = output;
        this.missingLine = missingLine;
    }

    /**
     * Starts the writer thread.
     *
     * @param missingLine formats the notice for a number of dropped lines
     */
    static LineQueue open(LineOutput output, LongFunction<byte[]> missingLine) {
        LineQueue queue = new LineQueue(output, missingLine);
        // The log cannot carry the news of its own failure.
        Threads.platform("log", (message, cause) -> System.err.println(message + ": " + cause))
                .daemon()
                .start(queue::writeAll);
        return queue;
    }

    /** Queues a line, which must not be modified afterwards. */
    synchronized void put(byte[] line) {
        BooleanSupplier room = () -> waiting.isEmpty() || waitingBytes + line.length <= BYTES_MAX;
        if (!room.getAsBoolean()) {
            long began = System.nanoTime();
            await(room, patienceNanos);
            patienceNanos -= System.nanoTime() - began;
        }
        if (!room.getAsBoolean()) {
            missing++;
            return;
        }
        waiting.add(new Waiting(missing, line));
        missing = 0;
        waitingBytes += line.length;
        given++;
        notifyAll();
    }

    /** Waits, up to the timeout, until all previously queued lines have been written or have failed. */
    synchronized void flush(long nanosMax) {
        long until = given;
        await(() -> done >= until, nanosMax);
    }

    /** Waits uninterruptibly, up to the timeout. */
    private synchronized void await(BooleanSupplier enough, long nanosMax) {
        boolean interrupted = false;
        long start = System.nanoTime();
        for (long left = nanosMax; left > 0 && !enough.getAsBoolean(); left = nanosMax - (System.nanoTime() - start)) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException cause) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
    }

    /** Stops the thread once it has drained the queue, waiting up to the timeout for that. */
    synchronized void close(long nanosMax) {
        closed = true;
        notifyAll();
        flush(nanosMax);
    }

    private void writeAll() {
        long untold = 0;
        Waiting next = next();
        while (next.line().length > 0) {
            untold = write(next.line(), untold + next.missing());
            synchronized (this) {
                done++;
                if (waiting.isEmpty()) patienceNanos = ROOM_NANOS;
                notifyAll();
            }
            next = next();
        }
        untold += next.missing();
        try (output) {
            if (untold > 0) output.write(missingLine.apply(untold));
        } catch (IOException failed) {
            return; // nowhere left to report it
        }
    }

    /** The next queued line; an empty line once the queue is closed and drained. */
    private synchronized Waiting next() {
        await(() -> !waiting.isEmpty() || closed, Long.MAX_VALUE);
        if (waiting.isEmpty()) return new Waiting(missing, new byte[0]);
        Waiting next = waiting.remove();
        waitingBytes -= next.line().length;
        return next;
    }

    /** Writes a line and returns the number of dropped lines still unreported. */
    private long write(byte[] line, long before) {
        long untold = before;
        try {
            if (untold > 0) output.write(missingLine.apply(untold));
            untold = 0;
            output.write(line);
            return 0;
        } catch (IOException | RuntimeException | Error failed) { // reported as missing before the next line
            return untold + 1;
        }
    }
}
