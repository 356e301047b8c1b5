package io.binnacle.etcd.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.url.UrlPart;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plain-text responses that match those of Go's HTTP library. */
public final class PlainAnswers {

    private static final String TYPE = "text/plain; charset=utf-8";

    private static final Logger LOG = LoggerFactory.getLogger(PlainAnswers.class);

    private PlainAnswers() {}

    /** Responds with plain text and disables content sniffing in browsers. */
    public static void text(HttpExchange exchange, int status, String text) {
        exchange.respond(
                status, Metadata.of("Content-Type", TYPE, "X-Content-Type-Options", "nosniff"), Bytes.utf8(text));
    }

    public static void notFound(HttpExchange exchange) {
        text(exchange, 404, "404 page not found\n");
    }

    public static HttpHandler getOnly(HttpHandler handler) {
        return exchange -> {
            if (exchange.method().equals("GET")) {
                handler.handle(exchange);
            } else {
                exchange.addToAnswer(Metadata.of("Allow", "GET"));
                text(exchange, 405, "Method Not Allowed\n");
            }
        };
    }

    /** Rejects a request whose target is not a path. */
    static void badRequest(HttpExchange exchange) {
        exchange.respond(400, Metadata.of("Content-Type", TYPE, "Connection", "close"), Bytes.utf8("400 Bad Request"));
    }

    /** Redirects the client to repeat the request at another path. */
    static void redirect(HttpExchange exchange, String path) {
        String query = exchange.query();
        String location = UrlPart.PATH.encoded(path) + (query == null ? "" : "?" + visible(query));
        boolean get = exchange.method().equals("GET");
        Metadata fields = Metadata.of("Location", location);
        if (get || exchange.method().equals("HEAD")) {
            fields = fields.and(Metadata.of("Content-Type", "text/html; charset=utf-8"));
        }
        String text = "<a href=\"" + escaped(location) + "\">Temporary Redirect</a>.\n\n";
        exchange.respond(307, fields, get ? Bytes.utf8(text) : Bytes.EMPTY);
    }

    /** Echoes the query, escaping only bytes that are not allowed in a header. */
    private static String visible(String query) {
        StringBuilder text = new StringBuilder(query.length());
        for (int at = 0; at < query.length(); at++) {
            char c = query.charAt(at);
            if (c > ' ' && c < 0x7f) {
                text.append(c);
            } else {
                text.append('%').append(HexFormat.of().toHexDigits((byte) c));
            }
        }
        return text.toString();
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&#34;")
                .replace("'", "&#39;");
    }

    /** Answers {@code /health}, and logs a failure. An empty reason means healthy. */
    public static void health(HttpExchange exchange, String reason) {
        health(exchange, reason.isEmpty(), reason);
    }

    static void health(HttpExchange exchange, boolean healthy, String reason) {
        String json = new JsonWriter(new StringBuilder())
                .withoutHtmlEscapes()
                .open('{')
                .field("health", Boolean.toString(healthy))
                .field("reason", reason)
                .close('}')
                .toString();
        if (healthy) {
            exchange.respond(200, Metadata.of("Content-Type", "text/plain; charset=utf-8"), Bytes.utf8(json));
            return;
        }
        LOG.atWarn().addKeyValue("output", json).addKeyValue("status-code", 503).log("/health error");
        text(exchange, 503, json + "\n");
    }
}
