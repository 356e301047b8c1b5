package io.binnacle.bench.process;

import io.binnacle.prove.process.Loop;
import java.io.IOException;
import java.time.Duration;

/** Samples a process's anonymous memory from a dedicated thread, since the kernel does not track its peak. */
public final class MemoryWatch implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMillis(20);

    private final Loop loop;
    private volatile long peakBytes;

    MemoryWatch(long pid) {
        loop = new Loop("memory-watch", PERIOD, () -> sample(pid));
    }

    private void sample(long pid) {
        try {
            peakBytes = Math.max(peakBytes, ProcReading.anonymousBytes(pid));
        } catch (IOException ended) {
            // keep the peak so far
        }
    }

    /** The peak value, sampled every 20 ms. */
    public long peakBytes() {
        return peakBytes;
    }

    @Override
    public void close() {
        loop.close();
    }
}
