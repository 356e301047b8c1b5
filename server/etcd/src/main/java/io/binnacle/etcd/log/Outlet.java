package io.binnacle.etcd.log;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * The lines on their way to one output, written by a thread of its own. So nobody waits for an output whose reader is
 * stuck: what finds no room is lost. So is what the output refuses. The next line that it takes comes after one that
 * says how many are missing. Any thread.
 */
final class Outlet {

    /** What may wait. */
    private static final long BYTES_MAX = 4 << 20;
    /** How long a line waits for room where the output still takes others. */
    private static final long ROOM_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A line, and how many are missing before it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Waiting(long missing, byte[] line) {}

    private final LineOutput output;
    private final LongFunction<byte[]> missingLine;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final Condition written = lock.newCondition();
    // Guarded by the lock.
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long given;
    private long done;
    private long missing;
    private boolean stuck;
    private boolean closed;

    private Outlet(LineOutput output, LongFunction<byte[]> missingLine) {
        this.output = output;
        this.missingLine = missingLine;
    }

    /**
     * Begins to write.
     *
     * @param missingLine the line that says that so many are missing
     */
    static Outlet open(LineOutput output, LongFunction<byte[]> missingLine) {
        Outlet outlet = new Outlet(output, missingLine);
        Thread.ofPlatform().name("log").daemon().start(outlet::writeAll);
        return outlet;
    }

    /** Takes a line, which nobody changes from then on. */
    void put(byte[] line) {
        lock.lock();
        try {
            BooleanSupplier room = () -> waiting.isEmpty() || waitingBytes + line.length <= BYTES_MAX;
            if (!stuck) stuck = !await(room, ROOM_NANOS);
            if (!room.getAsBoolean()) {
                missing++;
                return;
            }
            waiting.add(new Waiting(missing, line));
            missing = 0;
            waitingBytes += line.length;
            given++;
            arrived.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until all that was put before is written or refused, but no longer than this. */
    void flush(long nanosMax) {
        lock.lock();
        try {
            long until = given;
            await(() -> done >= until, nanosMax);
        } finally {
            lock.unlock();
        }
    }

    /** Waits, whoever interrupts; false if the time ran out. The lock is held. */
    private boolean await(BooleanSupplier enough, long nanosMax) {
        boolean interrupted = false;
        long start = System.nanoTime();
        long left = nanosMax;
        while (!enough.getAsBoolean() && left > 0) {
            try {
                left = written.awaitNanos(left);
            } catch (InterruptedException _) {
                interrupted = true;
                left = nanosMax - (System.nanoTime() - start);
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
        return enough.getAsBoolean();
    }

    /** Ends the thread once it has written what waits; that is waited for, but no longer than this. */
    void close(long nanosMax) {
        lock.lock();
        try {
            closed = true;
            arrived.signal();
        } finally {
            lock.unlock();
        }
        flush(nanosMax);
    }

    private void writeAll() {
        long untold = 0;
        Waiting next = next();
        while (next.line().length > 0) {
            untold = write(next.line(), untold + next.missing());
            lock.lock();
            try {
                done++;
                stuck = false;
                written.signalAll();
            } finally {
                lock.unlock();
            }
            next = next();
        }
        untold += next.missing();
        try (output) {
            if (untold > 0) output.write(missingLine.apply(untold));
        } catch (IOException _) {
            return; // nobody is left to tell
        }
    }

    /** What comes next; an empty line at the end. */
    private Waiting next() {
        lock.lock();
        try {
            while (waiting.isEmpty() && !closed) arrived.awaitUninterruptibly();
            if (waiting.isEmpty()) return new Waiting(missing, new byte[0]);
            Waiting next = waiting.remove();
            waitingBytes -= next.line().length;
            return next;
        } finally {
            lock.unlock();
        }
    }

    /** How many lines are missing afterwards and not yet told of. */
    private long write(byte[] line, long before) {
        long untold = before;
        try {
            if (untold > 0) output.write(missingLine.apply(untold));
            untold = 0;
            output.write(line);
            return 0;
        } catch (IOException | RuntimeException | Error _) { // the next line is told that this one is missing
            return untold + 1;
        }
    }
}
