package io.binnacle.bench.process;

import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/** Samples a process's anonymous memory from a dedicated thread, since the kernel does not track its peak. */
public final class MemoryWatch implements AutoCloseable {

    private static final long PERIOD_NANOS = 20_000_000;

    private final Thread thread;
    private volatile long peakBytes;
    private volatile boolean closed;

    MemoryWatch(long pid) {
        thread = Thread.ofPlatform().name("memory-watch").daemon().start(() -> follow(pid));
    }

    private void follow(long pid) {
        while (!closed) {
            try {
                peakBytes = Math.max(peakBytes, ProcReading.anonymousBytes(pid));
            } catch (IOException ended) {
                return; // keep the peak so far
            }
            LockSupport.parkNanos(PERIOD_NANOS);
        }
    }

    /** The peak value, sampled every 20 ms. */
    public long peakBytes() {
        return peakBytes;
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        Waiting.join(thread);
    }
}
