package io.binnacle.member.serving.admission;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * How much of ordinary writes may be under way, so that whatever queues behind them waits little. Each epoch begins
 * with the narrowest window, to learn the usual latency. The window then grows while writes take at most twice that,
 * and shrinks otherwise. A slow disk or a distant leader thus gets the wide window that it needs. Owned by one event
 * loop.
 */
final class WriteWindow {

    /** What a request costs apart from its bytes. */
    private static final int REQUEST_WEIGHT = 4096;

    private static final long WEIGHT_MIN = 32L * REQUEST_WEIGHT;
    private static final int SAMPLES_MAX = 256;
    private static final long EPOCH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long[] samples = new long[SAMPLES_MAX];
    private int sampled;
    private long sampledWeight;
    /** The median of the samples; negative while they are being taken. */
    private long usualNanos = -1;

    private long epochNanos;
    private long weightMax = WEIGHT_MIN;
    private long weight;

    WriteWindow(long nowNanos) {
        epochNanos = nowNanos;
    }

    /** Whether another request may begin. The last one may exceed the window. */
    boolean hasRoom() {
        return weight < weightMax;
    }

    void began(int requestBytes) {
        weight += REQUEST_WEIGHT + requestBytes;
    }

    /** Ends a request whose duration says nothing, because it failed. */
    void dropped(int requestBytes) {
        weight -= REQUEST_WEIGHT + requestBytes;
    }

    /**
     * Ends a request that succeeded.
     *
     * @param crowded whether others wait for room
     */
    void ended(int requestBytes, long tookNanos, boolean crowded, long nowNanos) {
        dropped(requestBytes);
        // All loops change epochs together. Otherwise each would take the others' backlog for usual, and double it.
        if (Math.floorDiv(nowNanos, EPOCH_NANOS) != Math.floorDiv(epochNanos, EPOCH_NANOS)) {
            epochNanos = nowNanos;
            sampled = 0;
            sampledWeight = 0;
            usualNanos = -1;
            weightMax = WEIGHT_MIN;
        }
        if (nowNanos - epochNanos < tookNanos) return; // it began in a wider window
        long own = REQUEST_WEIGHT + (long) requestBytes;
        if (usualNanos < 0) {
            sample(own, tookNanos);
        } else if (tookNanos > 2 * usualNanos) {
            weightMax = Math.max(WEIGHT_MIN, weightMax - own / 2);
        } else if (crowded) {
            weightMax += own / 2;
        }
    }

    private void sample(long ownWeight, long tookNanos) {
        samples[sampled++] = tookNanos;
        sampledWeight += ownWeight;
        if (sampledWeight < (long) SAMPLES_MAX * REQUEST_WEIGHT) return;
        Arrays.sort(samples, 0, sampled);
        usualNanos = samples[sampled / 2];
    }
}
