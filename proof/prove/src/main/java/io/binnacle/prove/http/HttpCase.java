package io.binnacle.prove.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One request, and its response if that has been recorded.
 *
 * @param listener client, metrics or peer
 * @param body the request body, with placeholders; empty for none
 * @param status the response status; 0 if the connection was closed without a response
 * @param answerHeaders the response headers, by lower-case name
 * @param answer the response body, with placeholders
 * @param flags additional flags that the server needs
 * @param save the values of the response that differ between runs: a JSON pointer for each placeholder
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
        List<String> flags,
        Map<String, String> save) {
    private static final Pattern WORD_START = Pattern.compile("\\b[a-z]");

    public HttpCase {
        headers = Map.copyOf(headers);
        answerHeaders = Map.copyOf(answerHeaders);
        flags = List.copyOf(flags);
        save = Map.copyOf(save);
    }

    /** Reads the recording, in order. */
    public static List<HttpCase> readAll(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(Texts::json)
                .map(HttpCase::of)
                .toList();
    }

    private static HttpCase of(JsonNode row) {
        String listener = row.path("listener").asText("client");
        Map<String, String> answerHeaders = new LinkedHashMap<>();
        row.path("headers")
                .forEach(field -> answerHeaders.put(
                        field.get(0).asText().toLowerCase(Locale.ROOT),
                        field.get(1).asText()));
        return new HttpCase(
                row.path("id")
                        .asText(listener + " " + row.path("method").asText() + " "
                                + row.path("path").asText()),
                listener,
                row.path("method").asText(),
                row.path("path").asText(),
                Texts.fields(row.path("req_headers")),
                row.path("req_body").isNull() ? "" : row.path("req_body").asText(""),
                row.path("status").asInt(),
                answerHeaders,
                row.path("body").asText(""),
                Texts.elements(row.path("server_args")),
                Texts.fields(row.path("save")));
    }

    /** The line of a recording: this request with a response. */
    String answered(int code, Map<String, String> fields, String text) {
        ObjectNode row = new ObjectMapper()
                .valueToTree(
                        Map.of("id", id, "listener", listener, "method", method, "path", path, "req_headers", headers));
        row.put("req_body", body).put("status", code).put("body", text);
        flags.forEach(flag -> row.withArray("server_args").add(flag));
        ArrayNode all = row.putArray("headers");
        fields.forEach((name, value) -> all.addArray()
                .add(WORD_START
                        .matcher(name)
                        .replaceAll(letter -> letter.group().toUpperCase(Locale.ROOT)))
                .add(value));
        return row.toString();
    }
}
