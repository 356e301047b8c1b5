package io.binnacle.bench.scenario;

import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;

/**
 * Times ways to read much at once, each by the median of five tries.
 *
 * @param valueBytes the size of all the values that one read must bring
 */
record BulkReads(MeasuredServer server, long valueBytes, Figures figures) {

    private static final int ROUNDS = 5;

    /** Reads everything once, and returns the bytes received. */
    interface Read {
        long run() throws IOException, InterruptedException;
    }

    void measure(String how, Read read) throws IOException, InterruptedException {
        double[] millis = new double[ROUNDS];
        double[] cpuMillis = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long cpuNanos = server.reading().cpuNanos();
            long began = System.nanoTime();
            long bytes = read.run();
            millis[round] = (System.nanoTime() - began) / 1e6;
            cpuMillis[round] = (server.reading().cpuNanos() - cpuNanos) / 1e6;
            figures.check(bytes > valueBytes, how + ": only " + bytes + " bytes arrived");
        }
        figures.less(how + ": ms", Figures.median(millis));
        figures.less(how + ": server CPU ms", Figures.median(cpuMillis));
    }
}
