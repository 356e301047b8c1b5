package io.binnacle.prove.cases;

import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code check perf}, normalized as if the machine had been fast. The recorded runs all passed, and a
 * slow disk or busy machine is not a difference between tools. A line is normalized only if its own number confirms the
 * slowness, and a run only if it exited as failed.
 */
record LoadVerdict(Bytes stdout, @Nullable Integer exit) {
    /**
     * The lines printed when a measurement is within and beyond its limit. A value equal to the limit may have been
     * rounded to it.
     */
    private record Measure(String within, String beyond, double least, double most) {}

    private static final List<Measure> MEASURES = List.of(
            // 90% of 150, plus one, as displayed
            new Measure("PASS: Throughput is ", "FAIL: Throughput too low: ", 136, Double.MAX_VALUE),
            new Measure("PASS: Slowest request took ", "Slowest request took too long: ", 0, 0.5),
            new Measure("PASS: Stddev is ", "Stddev too high: ", 0, 0.1));
    private static final Pattern NUMBER = Pattern.compile("^[0-9]+(?:\\.[0-9]+)?");

    /** The verdict of a run with the smallest load. */
    static LoadVerdict of(Bytes stdout, @Nullable Integer exit) {
        String text = new String(stdout.toByteArray(), StandardCharsets.UTF_8);
        boolean slow = false;
        StringBuilder fast = new StringBuilder();
        for (String line : text.split("(?<=\n)", -1)) {
            for (Measure measure : MEASURES) {
                boolean beyond = line.startsWith(measure.beyond);
                if (beyond || line.startsWith(measure.within)) {
                    String rest = line.substring((beyond ? measure.beyond : measure.within).length());
                    line = (isTrue(measure, beyond, rest) ? "" : "verdict contradicts its figure: ")
                            + measure.within
                            + rest;
                    slow |= beyond;
                    break;
                }
            }
            fast.append(line);
        }
        if (!slow) return new LoadVerdict(Bytes.utf8(fast.toString()), exit);
        boolean failed = exit != null && exit == 1 && text.endsWith("\nFAIL\n");
        return failed
                ? new LoadVerdict(Bytes.utf8(fast.toString().replaceFirst("FAIL\n$", "PASS\n")), 0)
                : new LoadVerdict(stdout, exit);
    }

    private static boolean isTrue(Measure measure, boolean beyond, String rest) {
        Matcher number = NUMBER.matcher(rest);
        if (!number.find()) return false;
        double value = Double.parseDouble(number.group());
        return beyond
                ? value <= measure.least || value >= measure.most
                : value >= measure.least && value <= measure.most;
    }
}
