package io.binnacle.console.web;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.url.IpLiterals;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Preparing;
import io.binnacle.console.source.Problem;
import io.binnacle.console.web.Route.Reply;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.HostNames;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebExchange;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the pages to everybody, and the routes to those who have a session. For each request:
 *
 * <ol>
 *   <li>Check the {@code Host} header. A request for a file needs no more.
 *   <li>Check that the request comes from the console's own pages.
 *   <li>Exchange the token for a session, or else check the session.
 *   <li>Wait for a free slot, and only then read the body and run the route.
 * </ol>
 */
public final class Site implements AutoCloseable {
    private static final String PAGES = "/io/binnacle/console/pages/";
    private static final Pattern FILE = Pattern.compile("/([\\w-]+\\.(js|css|svg|png|woff2))");
    private static final Map<String, String> TYPES = Map.of(
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "woff2", "font/woff2");
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self';"
                            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                            + " require-trusted-types-for 'script'",
            "Referrer-Policy", "same-origin",
            "Cache-Control", "no-store",
            "Cross-Origin-Opener-Policy", "same-origin",
            "Cross-Origin-Resource-Policy", "same-origin");
    private static final int BODY_BYTES_MAX = 4 << 20;
    private static final int TOKEN_BYTES_MAX = 1 << 10;

    /** A running request may hold a few values and their text, so this limit bounds the memory of all. */
    private static final int REQUESTS_MAX = 8;

    private static final int QUEUE_SECONDS_MAX = 10;

    private final WebServer server;
    private final InetAddress address;
    private final @Nullable Supplier<CertifiedKey> key;
    private final Map<String, Route> routes;
    private final Log log;
    private final RequestGuard gate;
    private final Semaphore requests = new Semaphore(REQUESTS_MAX, true);

    /** Starts serving routes such as {@code GET /api/tree}, over TLS if there is a key. A null token is made up. */
    public Site(
            InetSocketAddress address,
            @Nullable Supplier<CertifiedKey> key,
            @Nullable String token,
            Map<String, Route> routes,
            Log log)
            throws IOException {
        this.address = address.getAddress();
        this.key = key;
        this.routes = Map.copyOf(routes);
        this.log = log;
        gate = new RequestGuard(key, token);
        server = WebServer.dispatching(address, key == null ? null : new Tls(key, List.of()), log, this::serve);
    }

    /** The URL that signs a browser in. The token is in the fragment, which a browser sends to nobody. */
    public String url(String token) {
        String host = address.isAnyLocalAddress() ? "localhost" : IpLiterals.format(address);
        if (key != null && !HostNames.covers(key.get().chain().getFirst(), host)) {
            X509Certificate certificate = key.get().chain().getFirst();
            host = Stream.concat(HostNames.dnsNames(certificate).stream(), HostNames.addresses(certificate).stream())
                    .filter(name -> !name.contains("*"))
                    .findFirst()
                    .orElse(host);
        }
        return (key == null ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + server.port() + "/#token=" + token;
    }

    public String token() {
        return gate.token();
    }

    private void serve(WebExchange exchange) throws IOException {
        HEADERS.forEach(exchange::setHeader);
        Request head = exchange.head();
        String path = Objects.requireNonNullElse(head.target().getRawPath(), "");
        Reply reply = new Reply(exchange);
        try {
            gate.checkHost(head);
            if (path.startsWith("/api/")) {
                call(exchange, head, reply);
            } else {
                exchange.send(file(head, path));
            }
        } catch (Preparing preparing) {
            reply.send(202, new Contract.Preparing(preparing.progress()));
        } catch (IOException failure) {
            reply.fail(Problem.of(failure));
        } catch (RuntimeException bug) { // the JDK would drop the connection without a word
            log.error("failed to serve " + path, bug);
            reply.fail(new Problem(Problem.Kind.INTERNAL, "the console failed: its output has the details"));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void call(WebExchange exchange, Request head, Reply reply) throws IOException, InterruptedException {
        gate.checkOrigin(head);
        String name = head.method() + " " + head.target().getRawPath();
        if (name.equals("POST /api/session")) {
            String session = gate.open(body(exchange, TOKEN_BYTES_MAX).text("token"));
            reply.send(200, new Contract.Session(session));
            return;
        }
        gate.checkSession(head);
        Route route = routes.get(name);
        if (route == null) throw Problem.missing("there is no such route");
        if (!requests.tryAcquire(QUEUE_SECONDS_MAX, TimeUnit.SECONDS)) {
            throw new Problem(Problem.Kind.BUSY, "the console is busy: close other tabs, or try again");
        }
        try {
            route.serve(
                    name.startsWith("POST")
                            ? body(exchange, BODY_BYTES_MAX)
                            : Query.ofUrl(head.target().getRawQuery()),
                    reply);
        } finally {
            requests.release();
        }
    }

    private static Query body(WebExchange exchange, int bytesMax) throws IOException {
        String type = exchange.head().header("Content-Type");
        if (!type.startsWith("application/json")) throw Problem.invalid("send application/json");
        Request request = exchange.read(bytesMax);
        if (request == null) throw Problem.invalid("the request has more than " + bytesMax + " bytes");
        return Query.ofJson(request.body());
    }

    /** A path that names no file is a view, which the pages tell apart by themselves. */
    private static Response file(Request request, String path) throws IOException {
        if (!request.method().equals("GET")) throw Problem.missing("there is no such route");
        Matcher file = FILE.matcher(path);
        boolean named = file.matches();
        try (InputStream in = Site.class.getResourceAsStream(PAGES + (named ? file.group(1) : "index.html"))) {
            if (in == null) throw Problem.missing(named ? "there is no such file" : "this build has no pages");
            String type = named ? Check.present(TYPES.get(file.group(2))) : "text/html; charset=utf-8";
            return new Response(200, Map.of("Content-Type", type), Bytes.of(in.readAllBytes()));
        }
    }

    /** Closes all connections and interrupts the requests. */
    @Override
    public void close() {
        server.closeAndWait();
    }
}
