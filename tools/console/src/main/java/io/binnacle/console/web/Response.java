package io.binnacle.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.binnacle.console.source.Problem;
import java.io.IOException;

/** The answer to one request. */
final class Response implements Route.Reply {
    private final HttpExchange exchange;
    private boolean begun;

    Response(HttpExchange exchange) {
        this.exchange = exchange;
    }

    @Override
    public void whole(String json) throws IOException {
        json(200, json);
    }

    @Override
    public void line(String json) throws IOException {
        if (!begun) begin(200, "application/x-ndjson", 0);
        exchange.getResponseBody().write((json + "\n").getBytes(UTF_8));
        exchange.getResponseBody().flush();
    }

    void json(int status, String json) throws IOException {
        send(status, "application/json", json.getBytes(UTF_8));
    }

    void send(int status, String type, byte[] body) throws IOException {
        boolean withBody = body.length > 0 && !exchange.getRequestMethod().equals("HEAD");
        begin(status, type, withBody ? body.length : -1);
        if (withBody) exchange.getResponseBody().write(body);
    }

    private void begin(int status, String type, long length) throws IOException {
        begun = true;
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, length);
    }

    /** Tells the page, in a last line if the status has been sent. */
    void fail(Problem problem) throws IOException {
        if (begun) {
            line(problem.json().put("type", "failure").toString());
            return;
        }
        int status = switch (problem.kind()) {
            case INVALID -> 400;
            case SESSION -> 401;
            case FORBIDDEN -> 403;
            case MISSING -> 404;
            case CONFLICT -> 409;
            case GONE -> 410;
            case BUSY -> 429;
            case INTERNAL -> 500;
            case UNSUPPORTED -> 501;
            case UNAVAILABLE -> 503;
        };
        json(status, problem.json().toString());
    }
}
