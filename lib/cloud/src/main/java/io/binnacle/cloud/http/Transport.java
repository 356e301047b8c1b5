package io.binnacle.cloud.http;

import io.binnacle.base.text.GoDuration;
import io.binnacle.objects.BulkInput;
import io.binnacle.objects.Pause;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Sends requests that may take any time as long as bytes keep moving. The clients' own stacks limit either the whole
 * request, and so an object's size, or only its reads. Redirects are never followed, and a store that asks for a
 * pause gets it before its refusal is returned. Thread-safe.
 */
public final class Transport implements Closeable {
    private static final Set<String> SET_BY_THE_JDK = Set.of("connection", "content-length", "expect", "host");

    private final Map<String, String> environment;
    private final Proxies proxies;
    private final HttpClient client;
    private final Duration timeout;

    /** Takes the proxies from the environment, and the time for which a request may make no progress. */
    public Transport(SSLContext tls, Map<String, String> environment, Duration timeout) throws IOException {
        this.environment = environment;
        this.proxies = new Proxies(environment);
        this.timeout = timeout;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .proxy(proxies)
                .build();
    }

    /** Another transport, which sends plain HTTP directly. The JDK ends it once it is unreachable. */
    public Transport withoutPlainProxy() throws IOException {
        Map<String, String> rest = new HashMap<>(environment);
        rest.keySet().removeIf("HTTP_PROXY"::equalsIgnoreCase);
        return new Transport(client.sslContext(), rest, timeout);
    }

    /** Makes one attempt. Only a successful {@code GET} leaves its body to be fetched. */
    public Response send(String method, String url, Map<String, String> headers, Body body) throws IOException {
        URI target = Urls.parse("the address of a request", url);
        var movedNanos = new AtomicLong(System.nanoTime());
        HttpRequest.Builder request = HttpRequest.newBuilder(target).method(method, publisher(body, movedNanos));
        for (var header : headers.entrySet()) {
            if (SET_BY_THE_JDK.contains(header.getKey().toLowerCase(Locale.ROOT))) continue;
            if (!header.getValue().chars().allMatch(c -> c >= ' ' && c <= '~')) {
                throw new IOException(
                        "the header " + header.getKey() + " is not printable ASCII; check the credentials");
            }
            request.header(header.getKey(), header.getValue());
        }
        proxies.authorization(target).ifPresent(value -> request.header("Proxy-Authorization", value));
        var received =
                await(client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream()), movedNanos, target);
        int status = received.statusCode();
        var shown = HttpHeaders.of(received.headers().map(), (name, unused) -> !isOrder(name, status));
        var response = new Response(status, shown, limited(received.body()));
        if (method.equals("GET") && (status == 200 || status == 206)) return checked(received.request(), response);
        Response whole = response.buffered();
        if (HttpError.TRANSIENT_STATUSES.contains(status)) Pause.REAL.waitNanos(askedPauseNanos(received.headers()));
        return whole;
    }

    /** The providers' clients must not see these: they would follow any redirect, and wait for any time. */
    private static boolean isOrder(String header, int status) {
        return header.toLowerCase(Locale.ROOT).contains("retry-after")
                || (status >= 300 && header.equalsIgnoreCase("Location"));
    }

    static long askedPauseNanos(HttpHeaders headers) {
        String seconds = headers.firstValue("Retry-After").orElse("");
        if (!seconds.matches("\\d{1,18}")) return 0;
        return Math.min(TimeUnit.SECONDS.toNanos(Long.parseLong(seconds)), Retries.PAUSE_MAX.toNanos());
    }

    private Response checked(HttpRequest request, Response download) throws IOException {
        boolean misplaced = download.status() == 200
                && request.headers().firstValue("Range").isPresent();
        boolean framed = !download.header("Content-Length").isEmpty()
                || !download.header("Transfer-Encoding").isEmpty();
        if (framed && !misplaced) return download;
        download.body().close();
        String flaw = misplaced
                ? "ignores the range of a request"
                : "responds without a length, so a cut would look like the end";
        throw new IOException(proxies.route(request.uri()) + " " + flaw);
    }

    private static BodyPublisher publisher(Body body, AtomicLong movedNanos) {
        if (body.length() == 0) return BodyPublishers.noBody();
        Supplier<InputStream> watched = () -> new BulkInput() {
            private final InputStream in = body.source().get();

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                movedNanos.set(System.nanoTime());
                return in.read(into, offset, length);
            }
        };
        return BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(watched), body.length());
    }

    private <T> T await(Future<T> pending, AtomicLong movedNanos, URI target) throws IOException {
        while (true) {
            long moved = movedNanos.get();
            try {
                return pending.get(timeout.toNanos() - (System.nanoTime() - moved), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (movedNanos.get() != moved) continue;
                pending.cancel(true);
                throw new BrokenTransfer(proxies.route(target) + ": " + noProgress());
            } catch (InterruptedException e) {
                pending.cancel(true);
                throw Pause.interrupted();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) throw error;
                if (Retries.causes(e).stream().anyMatch(CertificateException.class::isInstance)) {
                    throw new IOException(
                            "the certificate of " + proxies.route(target) + " is not trusted (" + reason(e)
                                    + "); check the host name, or supply the certificate of its authority",
                            e);
                }
                throw new BrokenTransfer(proxies.route(target) + ": " + reason(e));
            }
        }
    }

    /** Limits each read, by closing the body from a timer. Waiting on another thread would slow a download. */
    private InputStream limited(InputStream in) {
        return new BulkInput() {
            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                var late = new CompletableFuture<Boolean>();
                CompletableFuture<Void> unused = late.thenAccept(this::giveUp);
                if (in.available() == 0) late.completeOnTimeout(true, timeout.toNanos(), TimeUnit.NANOSECONDS);
                try {
                    return in.read(into, offset, length);
                } catch (IOException e) {
                    if (Thread.currentThread().isInterrupted()) throw Pause.interrupted();
                    if (late.isDone()) throw new BrokenTransfer("the response made " + noProgress());
                    throw new BrokenTransfer("the response was cut short: " + reason(e));
                } finally {
                    late.complete(false);
                }
            }

            private void giveUp(boolean late) {
                try {
                    if (late) close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    private String noProgress() {
        return "no progress for " + GoDuration.format(timeout.toNanos());
    }

    /** What lies at the root of a failure. */
    public static String reason(Throwable failure) {
        List<Throwable> causes = Retries.causes(failure);
        Throwable root = causes.getLast();
        if (root instanceof UnresolvedAddressException) return "no such host";
        if (root.getMessage() != null) return root.getMessage();
        return causes.stream().anyMatch(ConnectException.class::isInstance) ? "connection refused" : root.toString();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
