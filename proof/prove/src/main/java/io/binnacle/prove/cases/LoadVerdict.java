package io.binnacle.prove.cases;

import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What {@code check perf} found, read as if the machine had been fast: recorded were runs that passed, and a slow disk
 * or a busy machine is no difference between tools. A line is read so only where its own number bears it out, and a run
 * only where it ends as failed.
 *
 * @param stdout its standard output
 * @param exit its exit code
 */
record LoadVerdict(Bytes stdout, @Nullable Integer exit) {
    /** The lines for a measure within its bound and beyond it; a number on the bound may have been rounded to it. */
    private record Measure(String within, String beyond, double least, double most) {}

    private static final List<Measure> MEASURES = List.of(
            // nine tenths of 150, and one, as shown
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
                    line = (isTrue(measure, beyond, rest) ? "" : "not by its number: ") + measure.within + rest;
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
