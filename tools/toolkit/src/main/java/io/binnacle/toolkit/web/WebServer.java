package io.binnacle.toolkit.web;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.binnacle.base.Threads;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** The JDK's HTTP or HTTPS server, with limits and with a virtual thread for each request. */
public final class WebServer implements AutoCloseable {
    /** Serves one path, on any number of threads at once. */
    @FunctionalInterface
    public interface Handler {
        /** Responds to a request. An {@link IOException} is logged and becomes an empty response with status 500. */
        Response handle(Request request) throws IOException, InterruptedException;
    }

    /** Serves all paths, for a program that does its own routing or streams its responses. */
    @FunctionalInterface
    public interface Dispatcher {
        void serve(WebExchange exchange) throws IOException;
    }

    private static final int BODY_BYTES_MAX = 16 << 10;

    // The JDK's server takes its limits only from properties. Times are seconds, and a response may have to wait for a
    // full snapshot. A connection has one thread at most, so the first limit bounds those too.
    static {
        Map.of(
                        "jdk.httpserver.maxConnections", "256",
                        "sun.net.httpserver.maxReqHeaderSize", "32768",
                        "sun.net.httpserver.maxReqTime", "30",
                        "sun.net.httpserver.maxRspTime", "86400",
                        "sun.net.httpserver.nodelay", "true")
                .forEach(System.getProperties()::putIfAbsent);
    }

    private final HttpServer server;
    private final ExecutorService threads;

    private WebServer(HttpServer server, Log log) {
        this.server = server;
        this.threads = Executors.newThreadPerTaskExecutor(
                Threads.virtual("http", log::error).factory());
    }

    /** Parses a flag's {@code HOST:PORT}. An empty host means all interfaces, and port 0 any free one. */
    public static InetSocketAddress address(String flag, String hostAndPort) throws CommandFailure {
        int colon = hostAndPort.lastIndexOf(':');
        String digits = hostAndPort.substring(colon + 1);
        if (colon < 0 || !digits.matches("[0-9]{1,5}") || Integer.parseInt(digits) > 0xffff) {
            throw Options.invalid(
                    "--" + flag + " must be HOST:PORT, such as 127.0.0.1:8080, not " + GoQuote.quote(hostAndPort));
        }
        int port = Integer.parseInt(digits);
        String host = hostAndPort.substring(0, colon);
        InetSocketAddress address = host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        if (address.isUnresolved()) throw Options.invalid("--" + flag + ": unknown host " + GoQuote.quote(host));
        return address;
    }

    /** Starts serving plain HTTP. */
    public static WebServer start(InetSocketAddress address, Map<String, Handler> paths, Log log) throws IOException {
        return start(address, null, paths, log);
    }

    /** Starts serving a table of paths. A path that ends in a slash also serves what lies below it. */
    public static WebServer start(InetSocketAddress address, @Nullable Tls tls, Map<String, Handler> paths, Log log)
            throws IOException {
        Map<String, Handler> table = Map.copyOf(paths);
        WebServer web = dispatching(address, tls, log, exchange -> {
            if (tls != null) {
                exchange.setHeader("Strict-Transport-Security", "max-age=31536000");
                exchange.setHeader("Content-Security-Policy", "default-src 'self'");
            }
            Request request = exchange.read(BODY_BYTES_MAX);
            exchange.send(request == null ? Response.empty(413) : respond(request, table, log));
        });
        log.info("Serving " + (tls == null ? "HTTP" : "HTTPS") + " on " + address.getHostString() + ":" + web.port());
        return web;
    }

    /** Starts passing every request to a dispatcher, over TLS if that is given. */
    public static WebServer dispatching(InetSocketAddress address, @Nullable Tls tls, Log log, Dispatcher dispatcher)
            throws IOException {
        HttpServer server = tls == null ? HttpServer.create() : secure(tls);
        try {
            server.bind(address, 0);
        } catch (IOException e) {
            server.stop(0);
            throw new IOException(
                    "cannot listen on " + address.getHostString() + ":" + address.getPort() + ": " + Log.describe(e),
                    e);
        }
        WebServer web = new WebServer(server, log);
        server.setExecutor(web.threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                dispatcher.serve(new WebExchange(exchange));
            }
        });
        server.start();
        return web;
    }

    private static HttpsServer secure(Tls tls) throws IOException {
        SSLContext context = tls.context();
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = context.getDefaultSSLParameters();
                parameters.setWantClientAuth(!tls.authorities().isEmpty()); // probes come without a certificate
                connection.setSSLParameters(parameters);
            }
        });
        return server;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private static Response respond(Request request, Map<String, Handler> paths, Log log) {
        String path = request.target().normalize().getRawPath();
        if (!path.equals(request.target().getRawPath()) && paths.containsKey(path)) {
            String query = request.target().getRawQuery();
            return Response.of(307, "text/html; charset=utf-8", "<a href=\"" + path + "\">Temporary Redirect</a>.\n\n")
                    .with("Location", query == null ? path : path + "?" + query);
        }
        Handler handler = paths.get(paths.containsKey(path) ? path : path.substring(0, path.lastIndexOf('/') + 1));
        if (handler == null) return Response.text(404, "404 page not found\n");
        try {
            return handler.handle(request);
        } catch (IOException | RuntimeException e) { // the JDK would drop the connection without a word
            log.error("failed to serve " + path, e);
            return Response.empty(500);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Response.empty(503);
        }
    }

    /** Closes all connections and interrupts the handlers. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    /** Closes the server, and waits until its handlers have returned. */
    public void closeAndWait() {
        close();
        threads.close();
    }
}
