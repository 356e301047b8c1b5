package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.SlicedBody;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Writes one call's response to the client, as a single object or one line per message. A large message is converted to
 * JSON in pieces as the client reads it. Each line is one chunk, since etcd's clients parse each chunk by itself. A
 * chunk begins with its length, so a large line is read twice: to measure it, and to send it. Confined to the
 * exchange's event loop.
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
    private @Nullable Pass sending; // a large message
    private @Nullable Pass measuring; // the same message, until its length is known
    private @Nullable Status ending; // follows the large message

    /** One conversion of a message, from its first byte to its last. */
    private final class Pass {
        final MessageBody body;
        final JsonOutput output;
        private final JsonAnswer json;
        long bytesLeft;

        Pass(long length, MessageBody body, JsonOutput output) {
            this.body = body;
            this.output = output;
            this.json = open(output);
            this.bytesLeft = length;
        }

        /** Converts the next piece. If the body fails, the response is broken off and the result is false. */
        boolean step() {
            Bytes piece;
            try {
                piece = body.next((int) Math.min(bytesLeft, PIECE_BYTES));
            } catch (RuntimeException failed) { // per MessageBody's contract; no cause can be reported mid-response
                breakOff();
                return false;
            }
            Check.that(!piece.isEmpty() || bytesLeft == 0, "a message is shorter than declared");
            bytesLeft -= piece.length();
            json.add(piece);
            if (bytesLeft == 0) close(json, output);
            return true;
        }
    }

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
        return sending == null && exchange.writable();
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
        JsonAnswer json = open(out);
        json.add(message);
        close(json, out);
        if (lines) {
            start();
            exchange.write(out.take());
        } else {
            only = out.take();
        }
    }

    private JsonAnswer open(JsonOutput output) {
        if (lines) output.raw("{\"result\":");
        return new JsonAnswer(route.answer(), output);
    }

    private void close(JsonAnswer json, JsonOutput output) {
        json.end();
        if (lines) output.raw("}\n");
    }

    private void start() {
        if (!started) exchange.start(200, GOOD);
        started = true;
    }

    /** Converts the rest of a message that was sent whole, so that another may follow it. */
    private void completeLine() {
        if (sending == null) return;
        Check.that(sending.body instanceof SlicedBody, "message sent while the previous one is still being pulled");
        pump(true);
    }

    /** Sends one large message. Only the end of the call may follow. */
    void message(long length, MessageBody source) {
        completeLine();
        start();
        sending = new Pass(length, source, out);
        if (lines) measuring = new Pass(length, source.duplicate(), out.measuring());
        pump(false);
    }

    private void pump(boolean all) {
        while (sending != null) {
            if (exchange.ended()) {
                closeBody();
            } else if (!bodyHolds()) {
                breakOff();
            } else if (measuring != null) {
                if (!measure(measuring)) return;
            } else if (all || exchange.writable()) {
                send(sending);
            } else {
                return;
            }
        }
    }

    /** Measures one piece, and returns whether to go on at once. A message from the store yields the loop meanwhile. */
    private boolean measure(Pass pass) {
        if (!pass.step()) return false;
        if (pass.bytesLeft == 0) {
            measuring = null;
            pass.body.close();
            exchange.beginChunk(pass.output.measuredBytes());
        } else if (!(pass.body instanceof SlicedBody)) {
            exchange.loop().giveWay(this::goOn);
            return false;
        }
        return true;
    }

    private void send(Pass pass) {
        if (!pass.step()) return;
        exchange.write(out.take());
        if (pass.bytesLeft > 0) return;
        closeBody();
        if (ending != null) finish(ending);
    }

    private boolean bodyHolds() {
        int bytes =
                (sending == null ? 0 : sending.body.heldBytes()) + (measuring == null ? 0 : measuring.body.heldBytes());
        return exchange.produces(sending == null ? 0 : sending.bytesLeft, bytes);
    }

    void closeBody() {
        Pass sent = sending;
        Pass measured = measuring;
        sending = null;
        measuring = null;
        bodyHolds();
        if (measured != null) measured.body.close();
        if (sent != null) sent.body.close();
    }

    /** The only way to signal a failure in the middle of an object. */
    private void breakOff() {
        closeBody();
        exchange.abort();
    }

    /** Ends the response, after the message that is being sent. */
    void finish(Status status) {
        if (!status.ok() && !lines && started) {
            breakOff();
        } else if (sending != null) {
            ending = status;
        } else if (!status.ok()) {
            fail(status);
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

    private void fail(Status why) {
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
