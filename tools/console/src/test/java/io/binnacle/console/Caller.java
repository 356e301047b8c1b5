package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Asks a console as its pages do. */
public class Caller implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** A response. */
    public record Answer(int status, String text) {
        public JsonNode json() {
            return parse(text);
        }

        /** The documents of a search. */
        public List<JsonNode> lines() {
            return text.lines().map(Caller::parse).toList();
        }

        /** Its document, which must be a success. */
        public JsonNode ok() {
            assertThat(status).as(text).isEqualTo(200);
            return json();
        }

        /** The number at this JSON pointer of a success. */
        public long numberAt(String pointer) {
            return ok().requiredAt(pointer).asLong();
        }

        /** The text at this JSON pointer of a success. */
        public String textAt(String pointer) {
            return ok().requiredAt(pointer).asText();
        }
    }

    private final String url;
    private final HttpClient http;
    private final String session;

    /** Turns the token of a printed URL into a session. */
    Caller(String url, HttpClient.Builder http) {
        this.url = url;
        this.http = http.version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build();
        session = exchange(posting("/api/session", Map.of("token", token()))).textAt("/session");
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException malformed) {
            throw new AssertionError(text, malformed);
        }
    }

    /** The printed URL. */
    public final String url() {
        return url;
    }

    /** Scheme, host and port. */
    public final String origin() {
        return url.substring(0, url.indexOf("/#"));
    }

    final String token() {
        return url.substring(url.indexOf('=') + 1);
    }

    final String session() {
        return session;
    }

    /** Asks once. The parameters are names and values in turn. */
    public final Answer ask(String path, Object... parameters) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (int at = 0; at < parameters.length; at += 2) {
            query.add(parameters[at] + "=" + URLEncoder.encode(parameters[at + 1].toString(), UTF_8));
        }
        return signed(HttpRequest.newBuilder(URI.create(origin() + path + query)));
    }

    /** Asks until the answer is prepared. */
    public final Answer get(String path, Object... parameters) {
        return Await.until(() -> ask(path, parameters), answer -> answer.status != 202);
    }

    /** Posts an object until the answer is prepared. */
    public final Answer post(String path, Map<String, ?> body) {
        return Await.until(() -> signed(posting(path, body)), answer -> answer.status != 202);
    }

    /** A folder, once it is counted. */
    public final JsonNode tree(Object... parameters) {
        return Await.until(
                () -> get("/api/tree", parameters).ok(),
                folder -> folder.get("keys").isNumber());
    }

    /** The timeline, once all of it is read. */
    public final JsonNode timeline() {
        return Await.until(
                () -> get("/api/timeline").ok(), one -> one.get("reading").isNull());
    }

    /** The plan of an undo, which must be possible. */
    public final JsonNode plan(Map<String, ?> subject) {
        return post("/api/undo/plan", subject).ok();
    }

    /** What the plan of an undo warns of, or an empty text. */
    final String danger(Map<String, ?> subject) {
        return plan(subject).path("danger").asText("");
    }

    /** Confirms a plan. */
    public final Answer apply(JsonNode plan) {
        return post("/api/undo/apply", Map.of("id", plan.get("id").asText()));
    }

    private HttpRequest.Builder posting(String path, Map<String, ?> body) {
        return HttpRequest.newBuilder(URI.create(origin() + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString()));
    }

    private Answer signed(HttpRequest.Builder request) {
        return exchange(request.header("Authorization", "Bearer " + session));
    }

    private Answer exchange(HttpRequest.Builder request) {
        HttpResponse<String> response = http.sendAsync(
                        request.timeout(Duration.ofSeconds(90)).build(), HttpResponse.BodyHandlers.ofString())
                .join();
        return new Answer(response.statusCode(), response.body());
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
