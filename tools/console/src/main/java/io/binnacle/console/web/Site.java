package io.binnacle.console.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Threads;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.url.IpLiterals;
import io.binnacle.console.source.Preparing;
import io.binnacle.console.source.Problem;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.HostNames;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The HTTP server: the files of the pages for everybody, and the routes for those who have a session. */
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
            "X-Content-Type-Options", "nosniff",
            "Referrer-Policy", "same-origin",
            "Cache-Control", "no-store",
            "Cross-Origin-Opener-Policy", "same-origin",
            "Cross-Origin-Resource-Policy", "same-origin");
    private static final int BODY_BYTES_MAX = 4 << 20;
    private static final int TOKEN_BYTES_MAX = 1 << 10;

    /** Each may hold a few values and their text, so this bounds the memory of requests. */
    private static final int REQUESTS_MAX = 8;

    private static final int QUEUE_SECONDS_MAX = 10;

    private final HttpServer server;
    private final @Nullable Supplier<CertifiedKey> key;
    private final Map<String, Route> routes;
    private final Log log;
    private final Gate gate;
    private final ExecutorService threads;
    private final Semaphore requests = new Semaphore(REQUESTS_MAX, true);

    private Site(HttpServer server, @Nullable Supplier<CertifiedKey> key, Map<String, Route> routes, Log log) {
        this.server = server;
        this.key = key;
        this.routes = Map.copyOf(routes);
        this.log = log;
        gate = new Gate(key);
        threads = Executors.newThreadPerTaskExecutor(
                Threads.virtual("http", log::error).factory());
    }

    /** Starts serving routes such as {@code GET /api/tree}, over TLS if there is a key. */
    public static Site start(
            InetSocketAddress address, @Nullable Supplier<CertifiedKey> key, Map<String, Route> routes, Log log)
            throws IOException {
        Site site = new Site(WebServer.bind(address, key == null ? null : new Tls(key, List.of())), key, routes, log);
        site.server.setExecutor(site.threads);
        site.server.createContext("/", site::serve);
        site.server.start();
        return site;
    }

    /** Where to begin. The token is in the fragment, which a browser sends to nobody. */
    public String url() {
        InetAddress address = server.getAddress().getAddress();
        String host = address.isAnyLocalAddress() ? "localhost" : IpLiterals.format(address);
        if (key != null && !HostNames.covers(key.get().chain().getFirst(), host)) {
            X509Certificate certificate = key.get().chain().getFirst();
            host = Stream.concat(HostNames.dnsNames(certificate).stream(), HostNames.addresses(certificate).stream())
                    .filter(name -> !name.contains("*"))
                    .findFirst()
                    .orElse(host);
        }
        return (key == null ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + server.getAddress().getPort() + "/#token=" + gate.token();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            HEADERS.forEach(exchange.getResponseHeaders()::set);
            Response response = new Response(exchange);
            String path = Objects.requireNonNullElse(exchange.getRequestURI().getRawPath(), "");
            try {
                gate.checkHost(exchange.getRequestHeaders());
                if (path.startsWith("/api/")) {
                    call(exchange, exchange.getRequestMethod() + " " + path, response);
                } else {
                    file(exchange, path, response);
                }
            } catch (Preparing preparing) {
                response.json(
                        202,
                        new JsonObject().put("preparing", preparing.progress()).toString());
            } catch (IOException failure) {
                response.fail(Problem.of(failure));
            } catch (RuntimeException bug) { // the JDK would drop the connection without a word
                log.error("failed to serve " + path, bug);
                response.fail(new Problem(Problem.Kind.INTERNAL, "the console failed: its output has the details"));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void call(HttpExchange exchange, String name, Response response) throws IOException, InterruptedException {
        gate.checkOrigin(exchange.getRequestHeaders());
        if (name.equals("POST /api/session")) {
            String session = gate.open(body(exchange, TOKEN_BYTES_MAX).text("token"));
            response.whole(new JsonObject().put("session", session).toString());
            return;
        }
        gate.checkSession(exchange.getRequestHeaders());
        Route route = routes.get(name);
        if (route == null) throw Problem.missing("there is no such route");
        if (!requests.tryAcquire(QUEUE_SECONDS_MAX, TimeUnit.SECONDS)) {
            throw new Problem(Problem.Kind.BUSY, "the console is busy: close other tabs, or try again");
        }
        try {
            route.serve(
                    name.startsWith("POST")
                            ? body(exchange, BODY_BYTES_MAX)
                            : Query.ofUrl(exchange.getRequestURI().getRawQuery()),
                    response);
        } finally {
            requests.release();
        }
    }

    private static Query body(HttpExchange exchange, int bytesMax) throws IOException {
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        if (type == null || !type.startsWith("application/json")) throw Problem.invalid("send application/json");
        byte[] body = exchange.getRequestBody().readNBytes(bytesMax + 1);
        if (body.length > bytesMax) throw Problem.invalid("the request has more than " + bytesMax + " bytes");
        return Query.ofJson(Bytes.of(body));
    }

    /** A path that names no file is a view, which the pages tell apart by themselves. */
    private static void file(HttpExchange exchange, String path, Response response) throws IOException {
        if (!exchange.getRequestMethod().equals("GET")) throw Problem.missing("there is no such route");
        Matcher file = FILE.matcher(path);
        boolean named = file.matches();
        try (InputStream in = Site.class.getResourceAsStream(PAGES + (named ? file.group(1) : "index.html"))) {
            if (in == null) throw Problem.missing(named ? "there is no such file" : "this build has no pages");
            response.send(
                    200,
                    named ? Check.present(TYPES.get(file.group(2))) : "text/html; charset=utf-8",
                    in.readAllBytes());
        }
    }

    /** Closes all connections and interrupts the requests. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        threads.close();
    }
}
