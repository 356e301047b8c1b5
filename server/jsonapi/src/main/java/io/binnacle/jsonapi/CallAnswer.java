package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.SlicedBody;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Writes one call's response to the client, as a single object or one line per message. A large message is converted to
 * JSON in chunks as the client reads it. Confined to the exchange's event loop.
 */
final class CallAnswer {

    private static final String JSON = "application/json";
    private static final Metadata PLAIN = Metadata.of("Content-Type", JSON);
    private static final Metadata GOOD =
            Metadata.of("Content-Type", JSON, "Grpc-Metadata-Content-Type", "application/grpc");
    private static final int PIECE_BYTES = 48 * 1024; // 64 KiB once base64-encoded

    private final HttpExchange exchange;
    private final Route route;
    private final boolean lines;
    private final Runnable resumed;
    private final JsonOutput out;
    private boolean started;
    private @Nullable Bytes only; // a unary response, held until the call ends
    private @Nullable MessageBody body;
    private @Nullable JsonAnswer bodyJson;
    private long bodyLeft;
    private int bodyHeldBytes;
    private boolean endsWithBody;

    /** {@code resumed} runs when the response becomes writable again. */
    CallAnswer(HttpExchange exchange, Route route, Runnable resumed) {
        this.exchange = exchange;
        this.route = route;
        this.lines = route.method().kind().serverStreams();
        this.resumed = resumed;
        this.out = new JsonOutput(lines);
        exchange.onWritable(() -> exchange.loop().giveWay(this::goOn));
    }

    boolean writable() {
        return body == null && exchange.writable();
    }

    private void goOn() {
        pump(false);
        if (writable()) resumed.run();
    }

    /** A large message of a stream is converted as the client reads it, unless more is sent before that. */
    void message(Bytes message) {
        if (lines && message.length() > PIECE_BYTES) {
            message(message.length(), new SlicedBody(message, message.length(), () -> {}));
            return;
        }
        completeLine();
        if (lines) out.raw("{\"result\":");
        JsonAnswer json = new JsonAnswer(route.answer(), out);
        json.add(message);
        json.end();
        if (lines) {
            line();
        } else {
            only = out.take();
        }
    }

    /** Converts the rest of a message that was sent whole, so that something else may follow it. */
    void completeLine() {
        if (body instanceof SlicedBody && lines) pump(true);
    }

    private void line() {
        out.raw("}\n");
        if (!started) exchange.start(200, GOOD);
        started = true;
        exchange.write(out.take());
    }

    /** Sends one large message. Only the end of the call may follow. */
    void message(long length, MessageBody source) {
        completeLine();
        if (!started) exchange.start(200, GOOD);
        started = true;
        if (lines) out.raw("{\"result\":");
        body = source;
        bodyLeft = length;
        bodyJson = new JsonAnswer(route.answer(), out);
        pump(false);
    }

    private void pump(boolean all) {
        MessageBody source = body;
        JsonAnswer json = bodyJson;
        while (source != null && json != null && bodyLeft > 0) {
            if (exchange.ended()) {
                closeBody();
                return;
            }
            if (!bodyHolds(source.heldBytes())) {
                closeBody();
                exchange.abort();
                return;
            }
            if (!all && !exchange.writable()) return;
            Bytes piece;
            try {
                piece = source.next((int) Math.min(bodyLeft, PIECE_BYTES));
            } catch (RuntimeException failed) {
                // per MessageBody's contract; the cause cannot be reported mid-response
                closeBody();
                exchange.abort();
                return;
            }
            bodyLeft -= piece.length();
            json.add(piece);
            exchange.write(out.take());
        }
        if (json == null) return;
        closeBody();
        json.end();
        if (lines) {
            line();
        } else {
            exchange.write(out.take());
        }
        if (endsWithBody) exchange.end();
    }

    private boolean bodyHolds(int bytes) {
        int more = bytes - bodyHeldBytes;
        bodyHeldBytes = bytes;
        exchange.coming(body == null ? 0 : bodyLeft);
        return exchange.holds(more);
    }

    void closeBody() {
        MessageBody source = body;
        body = null;
        bodyHolds(0);
        bodyJson = null;
        if (source != null) source.close();
    }

    /** Completes a successful call. */
    void end() {
        if (body != null) {
            endsWithBody = true;
        } else if (only != null) {
            exchange.respond(200, GOOD, only);
            only = null;
        } else {
            if (!started) exchange.start(200, Metadata.EMPTY); // an empty stream
            exchange.end();
        }
    }

    /** Rejects a call that has not started. */
    void refuse(Status why) {
        refuse(exchange, why, out);
    }

    /** Rejects a request that names no call. */
    static void refuse(HttpExchange exchange, Status why) {
        refuse(exchange, why, new JsonOutput(false));
    }

    private static void refuse(HttpExchange exchange, Status why, JsonOutput out) {
        Metadata fields = why.code() == Code.UNAUTHENTICATED
                ? Metadata.of("Content-Type", JSON, "Www-Authenticate", why.message())
                : PLAIN;
        out.status(why);
        exchange.respond(httpStatus(why.code()), fields, out.take());
    }

    /** Reports a failed call. */
    void fail(Status why) {
        completeLine();
        if (!lines && started) {
            exchange.abort(); // the only way to signal failure mid-response
            return;
        }
        if (!lines) {
            refuse(why);
            return;
        }
        out.raw("{\"error\":");
        out.status(why);
        out.raw("}\n");
        if (!started) exchange.start(httpStatus(why.code()), PLAIN);
        started = true;
        exchange.write(out.take());
        exchange.end();
    }

    private static int httpStatus(Code code) {
        return switch (code) {
            case OK -> 200;
            case CANCELLED -> 499;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, ABORTED -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
        };
    }
}
