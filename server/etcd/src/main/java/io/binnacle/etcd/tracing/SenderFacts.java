package io.binnacle.etcd.tracing;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Additional settings from OpenTelemetry's environment variables.
 *
 * @param headers metadata sent with each request to the collector, such as a key it requires
 * @param attributes the member's attributes, attached to everything it sends
 */
public record SenderFacts(Map<String, String> headers, Map<String, String> attributes) {

    /** Reads the settings from the given environment variables. */
    public static SenderFacts of(Map<String, String> environment) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String variable : new String[] {"OTEL_EXPORTER_OTLP_HEADERS", "OTEL_EXPORTER_OTLP_TRACES_HEADERS"}) {
            pairs(environment.getOrDefault(variable, ""))
                    .forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        }
        return new SenderFacts(headers, pairs(environment.getOrDefault("OTEL_RESOURCE_ATTRIBUTES", "")));
    }

    /** Parses {@code a=1,b=2} with URL-encoded values. Like other exporters, skips anything that is not a pair. */
    private static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : text.split(",", -1)) {
            int equals = pair.indexOf('=');
            String name = pair.substring(0, Math.max(0, equals)).strip();
            if (!name.isEmpty()) {
                pairs.put(name, decoded(pair.substring(equals + 1).strip()));
            }
        }
        return pairs;
    }

    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return value;
        }
    }
}
