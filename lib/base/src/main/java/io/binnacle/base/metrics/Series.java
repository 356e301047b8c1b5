package io.binnacle.base.metrics;

import io.binnacle.base.Histogram;
import io.binnacle.base.text.GoNumbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Metric families in the Prometheus text format. Values that are tracked anyway are read at scrape time; the rest use
 * contention-free adders. Hand-written because the standard client library rejects several of etcd's names (gauges that
 * end in {@code _total}, counters that do not); see the decision record on metrics.
 */
public final class Series {

    /** A metric family, such as a histogram or a labelled value. */
    public interface Family {
        /** Appends all lines. */
        void write(StringBuilder out);
    }

    private final List<Family> families = new ArrayList<>();

    /** Registers a single value that is read on each scrape. */
    private void read(String name, String type, String help, DoubleSupplier value) {
        labelled(name, type, help, () -> Map.of("", value.getAsDouble()));
    }

    /** Registers values by their labels. While there are none, the family is omitted, as by etcd's metrics library. */
    public void labelled(String name, String type, String help, Supplier<Map<String, ? extends Number>> source) {
        families.add(out -> {
            Map<String, ? extends Number> values = source.get();
            if (!values.isEmpty()) head(out, name, type, help);
            values.forEach((labels, value) -> line(out, name, labels, value.doubleValue()));
        });
    }

    public void gauge(String name, String help, DoubleSupplier value) {
        read(name, "gauge", help, value);
    }

    /** Registers a single labelled constant. */
    public void constant(String name, String help, String labels, double value) {
        labelled(name, "gauge", help, () -> Map.of(labels, value));
    }

    /** Registers a family that renders itself. */
    public void family(Family family) {
        families.add(family);
    }

    public void counter(String name, String help, DoubleSupplier value) {
        read(name, "counter", help, value);
    }

    public LongAdder counter(String name, String help) {
        LongAdder adder = new LongAdder();
        read(name, "counter", help, adder::sum);
        return adder;
    }

    public void histogram(String name, String help, Histogram histogram) {
        histograms(name, help, () -> Map.of("", histogram));
    }

    /** As {@link #labelled}, for histograms. */
    public void histograms(String name, String help, Supplier<Map<String, Histogram>> source) {
        families.add(out -> {
            Map<String, Histogram> histograms = source.get();
            if (!histograms.isEmpty()) head(out, name, "histogram", help);
            histograms.forEach((labels, histogram) -> lines(out, name, labels, histogram));
        });
    }

    public String text() {
        StringBuilder out = new StringBuilder(64 << 10);
        write(out);
        return out.toString();
    }

    /** Appends all families in registration order. */
    public void write(StringBuilder out) {
        for (Family family : families) family.write(out);
    }

    /** Writes the lines that open a family. */
    public static void head(StringBuilder out, String name, String type, String help) {
        out.append("# HELP ").append(name).append(' ').append(help).append('\n');
        out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /** Writes one sample. */
    public static void line(StringBuilder out, String name, String labels, double value) {
        out.append(name);
        if (!labels.isEmpty()) out.append('{').append(labels).append('}');
        out.append(' ').append(number(value)).append('\n');
    }

    public static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    /**
     * Formats a number as Go does: the fewest digits that round-trip, in exponent form below 1e-4 and from 1e6 upward.
     */
    public static String number(double value) {
        if (Double.isInfinite(value)) return value > 0 ? "+Inf" : "-Inf";
        if (Double.isNaN(value)) return "NaN";
        return GoNumbers.format(BigDecimal.valueOf(value), -4, 5);
    }

    /** Writes one histogram; {@code labels} distinguish it from any others in its family. */
    public static void lines(StringBuilder out, String name, String labels, Histogram histogram) {
        long below = 0;
        for (int at = 0; at <= histogram.bounds(); at++) {
            below += histogram.count(at);
            line(
                    out,
                    name + "_bucket",
                    (labels.isEmpty() ? "" : labels + ",") + "le=\"" + number(histogram.bound(at)) + "\"",
                    (double) below);
        }
        line(out, name + "_sum", labels, histogram.sum());
        line(out, name + "_count", labels, (double) below);
    }
}
