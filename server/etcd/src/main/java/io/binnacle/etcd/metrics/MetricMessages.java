package io.binnacle.etcd.metrics;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts our own metrics page to length-prefixed {@code io.prometheus.client.MetricFamily} messages
 * (github.com/prometheus/client_model). Single-use and confined to one thread.
 */
final class MetricMessages {

    private final ProtoWriter out = new ProtoWriter(64 << 10);
    private String family = "";
    private String help = "";
    private String type = "";
    // current family, keyed by labels minus the bound
    private final Map<List<Label>, List<Sample>> samples = new LinkedHashMap<>();

    private record Label(String name, String value) {}

    /** One sample. The bound is a bucket bound or a quantile, and is empty for other samples. */
    private record Sample(String name, String bound, double value) {}

    private MetricMessages() {}

    /** Converts the text format to messages. */
    static byte[] of(byte[] page) {
        MetricMessages messages = new MetricMessages();
        new String(page, StandardCharsets.UTF_8).lines().forEach(messages::line);
        messages.write();
        return messages.out.take().toByteArray();
    }

    private void line(String line) {
        String[] words = line.split(" ", 4);
        if (line.startsWith("# HELP ")) {
            write();
            family = words[2];
            help = words.length > 3 ? plain(words[3]) : "";
        } else if (line.startsWith("# TYPE ")) {
            type = words[3];
        } else {
            sample(line);
        }
    }

    private void sample(String line) {
        int blank = line.lastIndexOf(' ');
        int brace = line.indexOf('{');
        String name = line.substring(0, brace < 0 ? blank : brace);
        List<Label> labels = brace < 0 ? new ArrayList<>() : labels(line.substring(brace + 1, line.lastIndexOf('}')));
        String bound = "";
        String bounds = type.equals("histogram") ? "le" : type.equals("summary") ? "quantile" : "";
        if (!labels.isEmpty() && labels.getLast().name().equals(bounds)) {
            bound = labels.removeLast().value();
        }
        samples.computeIfAbsent(labels, same -> new ArrayList<>())
                .add(new Sample(name, bound, number(line.substring(blank + 1))));
    }

    /** Parses comma-separated label names with quoted values. */
    private static List<Label> labels(String text) {
        List<Label> labels = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int value = text.indexOf("=\"", at) + 2;
            int end = value;
            while (text.charAt(end) != '"') end += text.charAt(end) == '\\' ? 2 : 1;
            labels.add(new Label(text.substring(at, value - 2), plain(text.substring(value, end))));
            at = end + 2; // skip the comma
        }
        return labels;
    }

    /** Unescapes a string from the text format. */
    private static String plain(String escaped) {
        if (escaped.indexOf('\\') < 0) return escaped;
        StringBuilder plain = new StringBuilder();
        for (int at = 0; at < escaped.length(); at++) {
            char next = escaped.charAt(at);
            if (next == '\\' && at + 1 < escaped.length()) {
                next = escaped.charAt(++at);
                if (next == 'n') next = '\n';
            }
            plain.append(next);
        }
        return plain.toString();
    }

    private static double number(String text) {
        return switch (text) {
            case "+Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
    }

    /** Writes out the current family. */
    private void write() {
        if (!samples.isEmpty()) {
            ProtoWriter message = new ProtoWriter(256);
            text(message, 1, family);
            text(message, 2, help);
            message.varintField(
                    3,
                    switch (type) {
                        case "counter" -> 0;
                        case "gauge" -> 1;
                        case "summary" -> 2;
                        case "histogram" -> 4;
                        default -> 3;
                    });
            samples.forEach((labels, each) -> {
                int metric = message.begin(4);
                for (Label label : labels) {
                    int pair = message.begin(1);
                    text(message, 1, label.name());
                    text(message, 2, label.value());
                    message.end(pair);
                }
                switch (type) {
                    case "counter" -> value(message, 3, each.getFirst().value());
                    case "gauge" -> value(message, 2, each.getFirst().value());
                    case "summary" -> distribution(message, 4, each);
                    case "histogram" -> distribution(message, 7, each);
                    default -> value(message, 5, each.getFirst().value());
                }
                message.end(metric);
            });
            out.varint(message.length());
            out.raw(message.take());
        }
        samples.clear();
    }

    private static void value(ProtoWriter message, int field, double value) {
        int begun = message.begin(field);
        real(message, 1, value);
        message.end(begun);
    }

    /** Count, sum, and the buckets of a histogram or the quantiles of a summary. */
    private static void distribution(ProtoWriter message, int field, List<Sample> samples) {
        int begun = message.begin(field);
        for (Sample sample : samples) {
            if (sample.name().endsWith("_count")) {
                message.varintField(1, (long) sample.value());
            } else if (sample.name().endsWith("_sum")) {
                real(message, 2, sample.value());
            }
        }
        for (Sample sample : samples) {
            if (sample.bound().isEmpty()) continue;
            int part = message.begin(3);
            if (sample.name().endsWith("_bucket")) {
                message.varintField(1, (long) sample.value());
                real(message, 2, number(sample.bound()));
            } else {
                real(message, 1, number(sample.bound()));
                real(message, 2, sample.value());
            }
            message.end(part);
        }
        message.end(begun);
    }

    private static void text(ProtoWriter message, int field, String text) {
        message.bytesField(field, Bytes.utf8(text));
    }

    /** Writes an eight-byte little-endian field. */
    private static void real(ProtoWriter message, int field, double value) {
        message.tag(field, 1);
        message.bigEndian(Long.reverseBytes(Double.doubleToLongBits(value)));
    }
}
