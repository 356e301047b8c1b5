package io.binnacle.bench.operations;

import static io.binnacle.bench.operations.Operation.prepared;
import static io.binnacle.bench.operations.Operation.simple;
import static io.binnacle.bench.operations.Route.HTTP;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.bench.load.Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The JSON API and the pages, over HTTP/1.1 connections that are kept alive. */
final class HttpOperations {

    private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");
    private static final String ROOT = "{\"name\":\"root\",\"password\":\"secret\"}";
    private static final String SMALL_GET = "{\"key\":" + base64(Request.key(Site.SMALL, 0)) + "}";

    private HttpOperations() {}

    static List<Operation> reads(Shape shape) {
        Bytes prefix = Bytes.utf8(shape.prefix());
        String all = "{\"key\":" + base64(prefix) + ",\"range_end\":" + base64(Range.prefixEnd(prefix));
        long pageBytes = (long) shape.pageKeys() * shape.objectBytes();
        return Operation.joined(List.of(
                Stream.of("/health", "/readyz", "/livez", "/version", "/metrics")
                        .flatMap(page -> call(page, page, "", 1).stream())
                        .toList(),
                call("a get", "/v3/kv/range", SMALL_GET, shape.smallBytes()),
                call(
                        "a large get",
                        "/v3/kv/range",
                        "{\"key\":" + base64(Request.key(Site.LARGE, 0)) + "}",
                        shape.largeBytes()),
                call("a page", "/v3/kv/range", all + ",\"limit\":" + shape.pageKeys() + "}", pageBytes),
                call("all in one response", "/v3/kv/range", all + "}", shape.storedBytes())));
    }

    static List<Operation> writes(Shape shape) {
        String guarded =
                "{\"compare\":[{\"key\":\"aw==\",\"target\":\"VERSION\",\"version\":0}],\"success\":[{\"request_put\":"
                        + put(shape.objectBytes()) + "}]}";
        return Operation.joined(List.of(
                call("a put", "/v3/kv/put", put(shape.smallBytes()), 1),
                call("a guarded update", "/v3/kv/txn", guarded, 1),
                call("a large put", "/v3/kv/put", put(shape.largeBytes()), 1)));
    }

    static List<Operation> logins() {
        return Operation.joined(List.of(
                prepared(
                        "a login",
                        client -> {
                            requireLogins(client);
                            return () -> logIn(client);
                        },
                        HTTP),
                prepared(
                        "a get with a token",
                        client -> {
                            requireLogins(client);
                            String token = logIn(client);
                            return () -> text(send(client, "/v3/kv/range", utf8(SMALL_GET), token));
                        },
                        HTTP)));
    }

    private static void requireLogins(Client client) throws IOException {
        if (client.site.requiresLogins) return;
        text(send(client, "/v3/auth/user/add", utf8(ROOT), ""));
        text(send(client, "/v3/auth/user/grant", utf8("{\"user\":\"root\",\"role\":\"root\"}"), ""));
        text(send(client, "/v3/auth/enable", utf8("{}"), ""));
        client.site.requiresLogins = true;
    }

    private static String logIn(Client client) throws IOException {
        String response = text(send(client, "/v3/auth/authenticate", utf8(ROOT), ""));
        Matcher token = TOKEN.matcher(response);
        if (!token.find()) throw new IOException("no token in " + response);
        return token.group(1);
    }

    private static List<Operation> call(String what, String path, String body, long bytesMin) {
        byte[] bytes = utf8(body);
        return simple(
                what,
                client -> {
                    try (InputStream response = send(client, path, bytes, "")) {
                        Client.requireBytes(response.transferTo(OutputStream.nullOutputStream()), bytesMin);
                    }
                },
                HTTP);
    }

    /** A POST, or a GET if the body is empty. Throws unless it succeeds. */
    private static InputStream send(Client client, String path, byte[] body, String token) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + client.member.clientPort() + path);
        HttpURLConnection exchange = (HttpURLConnection) uri.toURL().openConnection();
        exchange.setReadTimeout(Math.toIntExact(Client.SECONDS_MAX * 1000));
        if (!token.isEmpty()) exchange.setRequestProperty("Authorization", token);
        if (body.length > 0) {
            exchange.setRequestProperty("Content-Type", "application/json");
            exchange.setDoOutput(true);
            exchange.getOutputStream().write(body);
        }
        return exchange.getInputStream();
    }

    private static String text(InputStream response) throws IOException {
        try (response) {
            return new String(response.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String put(int valueBytes) {
        return "{\"key\":" + base64(Bytes.utf8("/json")) + ",\"value\":" + base64(Request.value(valueBytes)) + "}";
    }

    private static String base64(Bytes bytes) {
        return '"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"';
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
