package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * The answer of one call as it goes to the client: whole, or a line a message. A long one is turned into JSON piece by
 * piece as the client takes it. Owned by the exchange's loop.
 */
final class CallAnswer {

    private static final String JSON = "application/json";
    private static final Metadata PLAIN = Metadata.of("Content-Type", JSON);
    private static final Metadata GOOD =
            Metadata.of("Content-Type", JSON, "Grpc-Metadata-Content-Type", "application/grpc");
    private static final int PIECE_BYTES = 48 * 1024; // three quarters of what it is in base64

    private final HttpExchange exchange;
    private final Route route;
    private final boolean lines;
    private final Runnable resumed;
    private final JsonOutput out;
    private boolean started;
    private @Nullable Bytes only; // the answer of a call that has one, until its end
    private @Nullable MessageBody body;
    private @Nullable JsonAnswer bodyJson;
    private long bodyLeft;
    private boolean endsWithBody;

    /** {@code resumed} hears that the answer is writable again. */
    CallAnswer(HttpExchange exchange, Route route, Runnable resumed) {
        this.exchange = exchange;
        this.route = route;
        this.lines = route.method().kind().serverStreams();
        this.resumed = resumed;
        this.out = new JsonOutput(lines);
        exchange.onWritable(this::goOn);
    }

    boolean writable() {
        return body == null && exchange.writable();
    }

    private void goOn() {
        if (body != null) {
            pump();
        } else {
            resumed.run();
        }
    }

    void message(Bytes message) {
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

    private void line() {
        out.raw("}\n");
        if (!started) exchange.start(200, GOOD);
        started = true;
        exchange.write(out.take());
    }

    /** One long message; nothing but the end may follow. */
    void message(long length, MessageBody source) {
        if (!started) exchange.start(200, GOOD);
        started = true;
        if (lines) out.raw("{\"result\":");
        body = source;
        bodyLeft = length;
        bodyJson = new JsonAnswer(route.answer(), out);
        pump();
    }

    private void pump() {
        MessageBody source = body;
        JsonAnswer json = bodyJson;
        while (source != null && json != null && bodyLeft > 0) {
            if (exchange.ended()) {
                closeBody();
                return;
            }
            if (!exchange.writable()) return;
            Bytes piece;
            try {
                piece = source.next((int) Math.min(bodyLeft, PIECE_BYTES));
            } catch (RuntimeException failed) {
                // as MessageBody says; in the middle of an answer there is no way to tell why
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

    void closeBody() {
        MessageBody source = body;
        body = null;
        bodyJson = null;
        if (source != null) source.close();
    }

    /** The call has ended well. */
    void end() {
        if (body != null) {
            endsWithBody = true;
        } else if (only != null) {
            exchange.respond(200, GOOD, only);
        } else {
            if (!started) exchange.start(200, Metadata.EMPTY); // a stream without a message
            exchange.end();
        }
    }

    /** The call was refused before it began. */
    void refuse(Status why) {
        Metadata fields = why.code() == Code.UNAUTHENTICATED
                ? Metadata.of("Content-Type", JSON, "Www-Authenticate", why.message())
                : PLAIN;
        out.status(why);
        exchange.respond(HttpCodes.of(why.code()), fields, out.take());
    }

    /** The call has failed. */
    void fail(Status why) {
        if (!lines && started) {
            exchange.abort(); // in the middle of an answer there is no other way to tell
            return;
        }
        if (!lines) {
            refuse(why);
            return;
        }
        out.raw("{\"error\":");
        out.status(why);
        out.raw("}\n");
        if (!started) exchange.start(HttpCodes.of(why.code()), PLAIN);
        started = true;
        exchange.write(out.take());
        exchange.end();
    }
}
