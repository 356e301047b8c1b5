package io.binnacle.prove.kubernetes;

import java.util.Arrays;
import java.util.Locale;

/** Times a repeated action. */
final class Timing {
    private Timing() {}

    /** Prints the median and the 90th percentile. {@code before} runs ahead of each repetition and is not timed. */
    static void report(String what, int count, Runnable before, Runnable action) {
        double[] millis = new double[count];
        for (int i = 0; i < count; i++) {
            before.run();
            long begun = System.nanoTime();
            action.run();
            millis[i] = (System.nanoTime() - begun) / 1e6;
        }
        Arrays.sort(millis);
        System.out.printf(
                Locale.ROOT,
                "%-70s median %6.1f ms, 90th percentile %6.1f ms%n",
                what,
                millis[count / 2],
                millis[count * 9 / 10]);
    }
}
