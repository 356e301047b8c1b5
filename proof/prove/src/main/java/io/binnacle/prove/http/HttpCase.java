package io.binnacle.prove.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One recorded request and its response.
 *
 * @param listener client, metrics or peer
 * @param body the request body, with placeholders; empty for none
 * @param status the response status; 0 if the connection was closed without a response
 * @param answerHeaders the response headers, by lower-case name
 * @param answer the response body, with placeholders
 * @param flags additional flags that the server needs
 */
public record HttpCase(
        String id,
        String listener,
        String method,
        String path,
        Map<String, String> headers,
        String body,
        int status,
        Map<String, String> answerHeaders,
        String answer,
        List<String> flags) {

    public HttpCase {
        headers = Map.copyOf(headers);
        answerHeaders = Map.copyOf(answerHeaders);
        flags = List.copyOf(flags);
    }

    /** Reads the recording, in order. */
    public static List<HttpCase> readAll(Path file) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<HttpCase> cases = new ArrayList<>();
        for (String line : Files.readAllLines(file)) cases.add(of(json.readTree(line)));
        return cases;
    }

    private static HttpCase of(JsonNode row) {
        Map<String, String> headers = new LinkedHashMap<>();
        row.path("req_headers")
                .properties()
                .forEach(field -> headers.put(field.getKey(), field.getValue().asText()));
        Map<String, String> answerHeaders = new LinkedHashMap<>();
        row.path("headers")
                .forEach(field -> answerHeaders.put(
                        field.get(0).asText().toLowerCase(Locale.ROOT),
                        field.get(1).asText()));
        List<String> flags = new ArrayList<>();
        row.path("server_args").forEach(flag -> flags.add(flag.asText()));
        return new HttpCase(
                row.path("id").asText(),
                row.path("listener").asText(),
                row.path("method").asText(),
                row.path("path").asText(),
                headers,
                row.path("req_body").isNull() ? "" : row.path("req_body").asText(""),
                row.path("status").asInt(),
                answerHeaders,
                row.path("body").asText(""),
                flags);
    }
}
