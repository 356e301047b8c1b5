package io.binnacle.toolkit.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import io.binnacle.base.Bytes;
import java.io.IOException;
import java.net.http.HttpHeaders;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * One request and the way to respond to it. The body is read only on demand, so that a caller can be refused before it
 * costs any memory. Confined to the request's thread.
 */
public final class WebExchange {
    private final HttpExchange exchange;
    private boolean begun;

    WebExchange(HttpExchange exchange) {
        this.exchange = exchange;
        setHeader("X-Content-Type-Options", "nosniff");
    }

    /** The request without its body. */
    public Request head() {
        return request(Bytes.EMPTY);
    }

    /** Reads the whole request; null if its body exceeds the limit. */
    public @Nullable Request read(int bodyBytesMax) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(bodyBytesMax + 1);
        return body.length > bodyBytesMax ? null : request(Bytes.of(body));
    }

    private Request request(Bytes body) {
        return new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI(),
                HttpHeaders.of(exchange.getRequestHeaders(), (_, _) -> true),
                body,
                exchange.getRemoteAddress().getAddress(),
                exchange.getLocalAddress(),
                exchange instanceof HttpsExchange secure && certified(secure));
    }

    private static boolean certified(HttpsExchange exchange) {
        try {
            return exchange.getSSLSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }

    /** Sets a header of whatever response follows. A {@link Response} cannot override it. */
    public void setHeader(String name, String value) {
        exchange.getResponseHeaders().set(name, value);
    }

    /** Sends the whole response. */
    public void send(Response response) throws IOException {
        int length = response.body().length();
        setHeader("Content-Length", Integer.toString(length));
        boolean withBody = length > 0 && !exchange.getRequestMethod().equals("HEAD");
        begin(response, withBody ? length : -1);
        if (!withBody) return;
        exchange.getResponseBody()
                .write(response.body().array(), response.body().offset(), length);
        exchange.getResponseBody().flush(); // closing would first wait for a request body that was left unread
    }

    /** Sends and flushes one part of a chunked response. The first part gives the status and the headers. */
    public void sendPart(Response part) throws IOException {
        if (!begun) begin(part, 0);
        exchange.getResponseBody().write(part.body().toByteArray());
        exchange.getResponseBody().flush();
    }

    /** Whether the status has been sent. */
    public boolean hasBegun() {
        return begun;
    }

    private void begin(Response response, long length) throws IOException {
        begun = true;
        response.headers().forEach((name, value) -> {
            if (!exchange.getResponseHeaders().containsKey(name)) setHeader(name, value);
        });
        exchange.sendResponseHeaders(response.status(), length);
    }
}
