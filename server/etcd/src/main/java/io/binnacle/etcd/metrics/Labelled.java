package io.binnacle.etcd.metrics;

import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.Series;
import java.util.Map;

/** Writes a family from its values by their labels. One without values is omitted, as by etcd's metrics library. */
final class Labelled {
    private Labelled() {}

    static void values(StringBuilder out, String name, String type, String help, Map<String, ? extends Number> values) {
        if (!values.isEmpty()) Series.head(out, name, type, help);
        values.forEach((labels, value) -> Series.line(out, name, labels, value.doubleValue()));
    }

    static void histograms(StringBuilder out, String name, String help, Map<String, Histogram> histograms) {
        if (!histograms.isEmpty()) Series.head(out, name, "histogram", help);
        histograms.forEach((labels, histogram) -> Series.lines(out, name, labels, histogram));
    }
}
