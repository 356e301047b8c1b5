package io.binnacle.etcd.metrics;

import io.binnacle.rpc.Metadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The format of a scrape response, negotiated as in the Prometheus Go library: text, or delimited protobuf if the
 * client prefers it. OpenMetrics is not supported.
 *
 * @param delimited whether to send delimited protobuf
 * @param escaping the name escaping scheme the client requested, echoed in the response
 * @param gzip whether to compress the response
 */
record ScrapeForm(boolean delimited, String escaping, boolean gzip) {

    private static final String PROTOBUF = "application/vnd.google.protobuf";
    private static final String FAMILY = "io.prometheus.client.MetricFamily";
    private static final List<String> ESCAPINGS = List.of("allow-utf-8", "underscores", "dots", "values");

    /** One entry of an accept header. */
    private record Clause(String type, Map<String, String> parameters, double quality) {}

    static ScrapeForm of(Metadata headers) {
        boolean gzip = isZipped(headers);
        String escaping = "underscores";
        for (Clause clause : clauses(headers, "accept")) {
            String asked = clause.parameters().getOrDefault("escaping", "");
            if (ESCAPINGS.contains(asked)) escaping = asked;
            String version = clause.parameters().getOrDefault("version", "");
            boolean messages = clause.type().equals(PROTOBUF)
                    && FAMILY.equals(clause.parameters().get("proto"));
            if (messages && "delimited".equals(clause.parameters().get("encoding"))) {
                return new ScrapeForm(true, escaping, gzip);
            }
            if (clause.type().equals("text/plain") && (version.isEmpty() || version.equals("0.0.4"))) break;
        }
        return new ScrapeForm(false, escaping, gzip);
    }

    /** Prefers no compression when the quality values are equal. */
    private static boolean isZipped(Metadata headers) {
        double plain = -1;
        double zipped = -1;
        for (Clause clause : clauses(headers, "accept-encoding")) {
            boolean any = clause.type().equals("*");
            if (any || clause.type().equals("identity")) plain = Math.max(plain, clause.quality());
            if (any || clause.type().equals("gzip")) zipped = Math.max(zipped, clause.quality());
        }
        return zipped > 0 && zipped > plain;
    }

    private static List<Clause> clauses(Metadata headers, String name) {
        List<Clause> clauses = new ArrayList<>();
        for (String value : headers.all(name)) {
            for (String part : value.split(",", -1)) {
                String[] words = part.split(";", -1);
                Map<String, String> parameters = new HashMap<>();
                for (int at = 1; at < words.length; at++) {
                    int equals = words[at].indexOf('=');
                    if (equals > 0) {
                        parameters.put(
                                words[at].substring(0, equals).strip(),
                                words[at].substring(equals + 1).strip());
                    }
                }
                clauses.add(new Clause(words[0].strip().toLowerCase(Locale.ROOT), parameters, quality(parameters)));
            }
        }
        clauses.sort(Comparator.comparingDouble(Clause::quality).reversed()); // stable
        return clauses;
    }

    private static double quality(Map<String, String> parameters) {
        try {
            return Double.parseDouble(parameters.getOrDefault("q", "1"));
        } catch (NumberFormatException noNumber) {
            return 1;
        }
    }

    String contentType() {
        String type = delimited
                ? PROTOBUF + "; proto=" + FAMILY + "; encoding=delimited"
                : "text/plain; version=0.0.4; charset=utf-8";
        return type + "; escaping=" + escaping;
    }
}
