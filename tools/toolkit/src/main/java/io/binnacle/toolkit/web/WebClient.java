package io.binnacle.toolkit.web;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoDuration;
import io.binnacle.cloud.http.Proxies;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes requests whose responses are bounded in time and size. Follows no redirect. Thread-safe. */
public final class WebClient implements AutoCloseable {
    private static final int BODY_BYTES_MAX = 8 << 20;
    /** Fields that describe one connection or one message's framing, and so are never passed on. */
    private static final Set<String> OF_CONNECTION = Set.of(
            "connection",
            "content-length",
            "date",
            "expect",
            "host",
            "http2-settings",
            "keep-alive",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade");

    private final Proxies proxies;
    private final HttpClient client;

    /** A client that connects directly. */
    public WebClient(Tls tls) throws IOException {
        this(tls, Map.of());
    }

    /** A client that uses the proxies that these variables name. */
    public WebClient(Tls tls, Map<String, String> environment) throws IOException {
        proxies = new Proxies(environment);
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls.context())
                .proxy(proxies)
                .build();
    }

    /** Parses an HTTP or HTTPS URL. The error does not repeat the text, which may hold a secret. */
    public static URI url(String text, String what) throws IOException {
        try {
            URI url = new URI(text);
            if (url.getHost() != null && url.getPort() <= 0xffff && text.matches("https?://.*")) return url;
            throw new IOException(what + " must have the form http[s]://HOST[:PORT][/PATH]");
        } catch (URISyntaxException e) {
            throw new IOException(what + " is not a URL: " + e.getReason());
        }
    }

    /** The value of an Authorization header. The error does not repeat the token. */
    public static String bearer(String token, String source) throws IOException {
        if (!token.matches("[!-~]+")) {
            throw new IOException("the token in " + source + " must be one word of printable ASCII");
        }
        return "Bearer " + token;
    }

    /** The fields that a proxy passes on, with their names in lower case. */
    public static Map<String, String> passedOn(HttpHeaders headers) {
        Map<String, String> kept = new HashMap<>();
        headers.map().forEach((name, values) -> kept.put(name.toLowerCase(Locale.ROOT), String.join(", ", values)));
        kept.keySet().removeAll(OF_CONNECTION);
        return kept;
    }

    /** Sends a request and reads the whole response within the timeout. Errors name only the URL's host. */
    public Response send(String method, URI url, Map<String, String> headers, Bytes body, Duration timeout)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url).method(method, HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()));
        headers.forEach(request::header);
        proxies.authorization(url).ifPresent(login -> request.header("Proxy-Authorization", login));
        var pending = client.sendAsync(
                request.build(),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), BODY_BYTES_MAX));
        try {
            HttpResponse<byte[]> response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return new Response(response.statusCode(), passedOn(response.headers()), Bytes.of(response.body()));
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    url.getHost() + ": " + (cause instanceof ConnectException ? "cannot connect" : Log.describe(cause)),
                    e);
        } catch (TimeoutException e) {
            throw new IOException(url.getHost() + " did not respond within " + GoDuration.format(timeout.toNanos()), e);
        } finally {
            pending.cancel(true);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
