package io.binnacle.etcd.tracing;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * What OpenTelemetry's own variables add.
 *
 * @param headers metadata of each request to the collector, such as a key that it asks for
 * @param attributes of the member in all that it sends
 */
public record SenderFacts(Map<String, String> headers, Map<String, String> attributes) {

    /** What these variables say. */
    public static SenderFacts of(Map<String, String> environment) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String variable : new String[] {"OTEL_EXPORTER_OTLP_HEADERS", "OTEL_EXPORTER_OTLP_TRACES_HEADERS"}) {
            pairs(environment.getOrDefault(variable, ""))
                    .forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        }
        return new SenderFacts(headers, pairs(environment.getOrDefault("OTEL_RESOURCE_ATTRIBUTES", "")));
    }

    /** {@code a=1,b=2} with values as in URLs; what is not a pair is left out, as by other senders. */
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
