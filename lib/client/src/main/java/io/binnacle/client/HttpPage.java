package io.binnacle.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a page, such as {@code /metrics}, from a port that also serves gRPC, over the same TLS and proxy. */
public final class HttpPage {
    private static final int BYTES_MAX = 16 << 20;
    private static final String HEAD_END = "\r\n\r\n";
    private static final Pattern LENGTH = Pattern.compile("(?im)^Content-Length: *(\\d{1,18})");

    private HttpPage() {}

    /**
     * The page's text, from the first of the settings' endpoints.
     *
     * @throws IOException unless a page with status 200 has arrived within the given time
     */
    public static String get(ChannelSettings settings, String path, long nanos)
            throws IOException, InterruptedException {
        return get(settings, path, "", nanos);
    }

    /** The same for the user with this token, unless it is empty. */
    public static String get(ChannelSettings settings, String path, String token, long nanos)
            throws IOException, InterruptedException {
        CompletableFuture<String> page = new CompletableFuture<>();
        settings.threads().newThread(() -> read(settings, path, token, page)).start();
        try {
            return page.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause());
        } catch (TimeoutException late) {
            throw new IOException("no answer in time", late);
        } finally {
            page.cancel(false);
        }
    }

    /** Asks with HTTP/1.0, so that the answer is not chunked and ends with the connection. */
    private static void read(ChannelSettings settings, String path, String token, CompletableFuture<String> page) {
        Endpoint endpoint = settings.endpoints().getFirst();
        try (Link link = Dialer.dial(endpoint, settings, Dialer.HTTP1)) {
            var unused = page.whenComplete((answer, failure) -> link.cut());
            String request = "GET " + path + " HTTP/1.0\r\nHost: " + settings.authority(endpoint) + "\r\nUser-Agent: "
                    + settings.userAgent() + (token.isEmpty() ? "" : "\r\nAuthorization: " + token) + HEAD_END;
            link.socket().getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            byte[] bytes = link.input(0).readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw new IOException("the page is too long");
            page.complete(body(bytes));
        } catch (IOException | IllegalArgumentException failed) {
            page.completeExceptionally(failed);
        }
    }

    /** Detects truncation only if the server sent a Content-Length. */
    static String body(byte[] response) throws IOException {
        String raw = new String(response, StandardCharsets.ISO_8859_1);
        int head = raw.indexOf(HEAD_END);
        if (head < 0 || !raw.startsWith(" 200", "HTTP/1.0".length())) throw new IOException("no such page");
        int start = head + HEAD_END.length();
        int length = response.length - start;
        Matcher announced = LENGTH.matcher(raw).region(0, head);
        if (announced.find() && length < Long.parseLong(announced.group(1))) {
            throw new IOException("the page is cut off");
        }
        return new String(response, start, length, StandardCharsets.UTF_8);
    }
}
