package io.binnacle.prove.transcript;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.wire.Exchange;
import io.binnacle.prove.wire.Http1;
import io.binnacle.prove.wire.Http2;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Runs the HTTP/1.1 and raw HTTP/2 steps. Not thread-safe. */
final class HttpSteps {
    private static final TreeSet<String> COMPARED = new TreeSet<>(List.of(
            "content-type",
            "grpc-status",
            "grpc-message",
            "grpc-encoding",
            "grpc-accept-encoding",
            "www-authenticate",
            "allow",
            "grpc-metadata-content-type",
            "location"));
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Variables variables;
    private final Blanks blanks;

    HttpSteps(Blanks blanks) {
        this.variables = blanks.variables();
        this.blanks = blanks;
    }

    List<String> http1(JsonNode step, int port) throws IOException {
        JsonNode request = variables.filled(step.path("http"));
        byte[] body = request.path("text").asText("").getBytes(StandardCharsets.UTF_8);
        Exchange exchange = Http1.exchange(
                port, request.path("method").asText(), request.path("path").asText(), headers(request), body);
        String text = new String(exchange.body(), StandardCharsets.UTF_8);
        if (step.has("save")) variables.save(step.path("save"), JSON.readTree(text));
        if (blanks.recording()) blanks.fill(step, "answer", withBody(head(step, exchange), text));
        JsonNode answer = variables.filled(step.path("answer"));
        List<String> differences = heads(answer, exchange);
        if (answer.has("json")) {
            differences.addAll(json(step, answer.path("json"), text));
        } else if (answer.has("lines")) {
            List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
            if (lines.size() != answer.path("lines").size()) {
                differences.add("expected " + answer.path("lines").size() + " lines, got " + lines.size());
            }
            for (int i = 0; i < Math.min(lines.size(), answer.path("lines").size()); i++) {
                differences.addAll(json(step, answer.path("lines").get(i), lines.get(i)));
            }
        } else {
            differences.addAll(Comparison.texts(step, answer.path("text").asText(""), text));
        }
        return differences;
    }

    private static List<String> json(JsonNode step, JsonNode expected, String text) {
        try {
            return new Comparison(step).trees(expected, JSON.readTree(text));
        } catch (IOException e) {
            return List.of("no JSON: " + Comparison.shown(text));
        }
    }

    List<String> http2(JsonNode step, int port) throws IOException {
        JsonNode request = variables.filled(step.path("http2"));
        byte @Nullable [] body = request.has("hex")
                ? HexFormat.of().parseHex(request.path("hex").asText())
                : request.has("text") ? request.path("text").asText().getBytes(StandardCharsets.UTF_8) : null;
        Exchange exchange = Http2.exchange(
                port, request.path("method").asText(), request.path("path").asText(), headers(request), body);
        String hex = HexFormat.of()
                .formatHex(
                        "gzip".equals(exchange.headers().get("grpc-encoding"))
                                ? unzipped(exchange.body())
                                : exchange.body());
        blanks.fill(step, "answer", head(step, exchange).put("hex", hex));
        JsonNode answer = step.path("answer");
        List<String> differences = heads(answer, exchange);
        compareHeaders("trailer ", answer.path("trailers"), exchange.trailers(), differences);
        if (!hex.equals(answer.path("hex").asText(""))) {
            differences.add("body expected " + answer.path("hex").asText("") + ", got " + Comparison.shown(hex));
        }
        return differences;
    }

    /** An answer as it is recorded, but for its body. */
    private static ObjectNode head(JsonNode step, Exchange exchange) {
        ObjectNode answer = JSON.createObjectNode().put("status", exchange.status());
        record(step, exchange.headers(), answer.putObject("headers"));
        record(step, exchange.trailers(), answer.putObject("trailers"));
        return answer;
    }

    private static void record(JsonNode step, Map<String, String> fields, ObjectNode into) {
        new TreeMap<>(fields).forEach((name, value) -> {
            if (isCompared(name)) into.put(name, name.equals("grpc-message") ? Blanks.cut(step, value) : value);
        });
    }

    private static JsonNode withBody(ObjectNode answer, String text) throws IOException {
        if (!text.startsWith("{")) return answer.put("text", text);
        List<JsonNode> lines =
                JSON.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll();
        return lines.size() == 1 ? answer.set("json", lines.getFirst()) : answer.set("lines", JSON.valueToTree(lines));
    }

    private static boolean isCompared(String header) {
        return COMPARED.contains(header) || header.startsWith("access-control-allow-");
    }

    private static List<String> heads(JsonNode answer, Exchange exchange) {
        List<String> differences = new ArrayList<>();
        if (answer.path("status").asInt() != exchange.status()) {
            differences.add("status expected " + answer.path("status") + ", got " + exchange.status());
        }
        compareHeaders("header ", answer.path("headers"), exchange.headers(), differences);
        return differences;
    }

    private static void compareHeaders(
            String kind, JsonNode expected, Map<String, String> actual, List<String> differences) {
        TreeSet<String> names = new TreeSet<>();
        actual.keySet().stream().filter(HttpSteps::isCompared).forEach(names::add);
        expected.fieldNames().forEachRemaining(names::add);
        for (String name : names) {
            String want = expected.path(name).asText("");
            String have = actual.getOrDefault(name, "");
            if (!Comparison.matches(want, have)) {
                differences.add(kind + name + " expected '" + want + "', got '" + have + "'");
            }
        }
    }

    private static Map<String, String> headers(JsonNode request) {
        return new TreeMap<>(Texts.fields(request.path("headers")));
    }

    /**
     * Renders each compressed message as 0x01, the uncompressed length and the uncompressed bytes. Incomplete messages
     * are left unchanged.
     */
    private static byte[] unzipped(byte[] body) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteBuffer in = ByteBuffer.wrap(body);
        while (in.remaining() >= 5) {
            byte flag = in.get();
            byte[] message = new byte[in.getInt()];
            in.get(message);
            byte[] plain = flag == 1 ? new GZIPInputStream(new ByteArrayInputStream(message)).readAllBytes() : message;
            out.write(ByteBuffer.allocate(5).put(flag).putInt(plain.length).array());
            out.write(plain);
        }
        return out.toByteArray();
    }
}
