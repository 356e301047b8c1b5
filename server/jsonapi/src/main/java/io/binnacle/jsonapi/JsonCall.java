package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.JsonValues;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.Buffers;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A call received over HTTP. The body holds one request or a sequence of them; the response is one JSON object, or one
 * per line. A single-request call starts when the body ends, and a client-streaming call starts immediately. Confined
 * to the exchange's event loop.
 */
final class JsonCall implements Call, HttpBody {

    private static final Status LEFT = new Status(Code.CANCELLED, "context canceled");
    private static final Status LATE = new Status(Code.DEADLINE_EXCEEDED, "context deadline exceeded");

    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,9}");

    private final HttpExchange exchange;
    private final Route route;
    private final Metadata metadata;
    private final long deadlineNanos;
    private final CallSlots slots;
    private final int messageBytesMax;
    private final JsonValues values;
    private final CallAnswer answer;
    private Loop.@Nullable Timer timer;
    private @Nullable CallReceiver receiver; // null until the call has begun
    private @Nullable Bytes only; // the request of a single-request call
    private boolean reserved; // memory for that request has been asked for
    private boolean bodyEnded;
    private int requested;
    private boolean delivering;
    private boolean paused;
    private boolean halfCloseTold;
    private boolean holdsSlot;
    private boolean ended;
    private long begunNanos;
    private int heldBytes; // input counted against the connection

    JsonCall(HttpExchange exchange, Route route, RequestHeaders headers, CallSlots slots, int messageBytesMax) {
        this.exchange = exchange;
        this.route = route;
        this.metadata = headers.metadata();
        this.slots = slots;
        this.messageBytesMax = messageBytesMax;
        this.values = new JsonValues(JsonApi.jsonBytesMax(messageBytesMax));
        this.answer = new CallAnswer(exchange, route, this::resumed);
        long timeout = headers.timeoutNanos();
        // Timeouts above half the range (146 years) count as infinite, so that deadline arithmetic cannot overflow.
        this.deadlineNanos =
                timeout > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : exchange.loop().nanoTime() + timeout;
    }

    /** Reads the request and makes the call. */
    void begin() {
        exchange.onClosed(this::left);
        if (route.method().kind().clientStreams()) call();
        if (!ended) exchange.read(this);
    }

    /** Handles a client disconnect or half-close. After a half-close, a response in progress continues. */
    private void left() {
        fail(LEFT);
        if (exchange.ended()) {
            answer.closeBody();
        } else {
            exchange.onClosed(this::left); // it may still disconnect
        }
    }

    // Reading the request.

    @Override
    public void chunk(Bytes bytes) {
        // ignore input after the single request or after an error
        if (ended || only != null || halfCloseTold) return;
        values.feed(bytes);
        if (!hold(values.heldBytes())) {
            fail(LEFT);
        } else if (route.method().kind().clientStreams()) {
            deliver();
        } else {
            readOnly();
            if (!ended && !reserved && heldBytes >= Buffers.SMALL_BYTES) reserve();
        }
    }

    /** A body of unknown length counts as the longest message. */
    private void reserve() {
        reserved = true;
        String declared = exchange.headers().get("content-length");
        int bytes = declared != null && LENGTH.matcher(declared).matches()
                ? Math.min(Integer.parseInt(declared), JsonApi.jsonBytesMax(messageBytesMax))
                : messageBytesMax;
        pause(!exchange.reserve(bytes, this::granted));
    }

    private void granted() {
        if (ended) return;
        paused = false;
        exchange.pauseBody(false);
        if (bodyEnded) serve();
    }

    /** Only the request is kept of the body. */
    private void serve() {
        exchange.serves(Check.present(only).length());
        values.discard();
        hold(0);
        call();
    }

    /** Returns false if the connection is being closed to free memory. */
    private boolean hold(int bytes) {
        int more = bytes - heldBytes;
        heldBytes = bytes;
        return exchange.holds(more);
    }

    @Override
    public void end() {
        if (ended) return;
        bodyEnded = true;
        values.ended();
        if (route.method().kind().clientStreams()) {
            deliver();
            return;
        }
        if (only == null) readOnly();
        if (!ended && !paused) serve();
    }

    /** Reads the request of a single-request call. A body with no value is an empty message. */
    private void readOnly() {
        switch (values.next()) {
            case JsonValues.Value(Bytes json) -> only = parsed(json);
            case JsonValues.Unfinished unused -> {}
            case JsonValues.End unused -> only = Bytes.EMPTY;
            case JsonValues.Broken(String reason) -> refuse(new Status(Code.INVALID_ARGUMENT, reason));
            case JsonValues.TooLong(int bytes) -> refuse(tooLong(bytes));
        }
    }

    private Status tooLong(int bytes) {
        return new Status(
                Code.RESOURCE_EXHAUSTED,
                "grpc: received message larger than max (" + bytes + " vs. " + messageBytesMax + ")");
    }

    /**
     * Converts a JSON value to a message. If it is invalid, returns null and, unless the call is client-streaming,
     * rejects the call.
     */
    private @Nullable Bytes parsed(Bytes json) {
        try {
            return JsonRequest.parse(route.request(), json);
        } catch (BadJson wrong) {
            if (!route.method().kind().clientStreams()) refuse(new Status(Code.INVALID_ARGUMENT, wrong.text()));
            return null;
        }
    }

    /** Rejects the call before it starts, so the service never sees it. */
    private void refuse(Status why) {
        if (ended) return;
        over();
        answer.refuse(why);
        exchange.release();
    }

    /** Starts the call unless its deadline has passed. This is the first deadline check. */
    private void call() {
        if (deadlineNanos != Long.MAX_VALUE) {
            long leftNanos = deadlineNanos - loop().nanoTime();
            if (leftNanos <= 0) {
                refuse(LATE);
                return;
            }
            timer = loop().schedule(() -> fail(LATE), leftNanos);
        }
        if (!slots.take(loop(), this::start)) fail(new Status(Code.RESOURCE_EXHAUSTED, "too many pending calls"));
    }

    private void start() {
        if (ended) { // ended while waiting for a slot
            slots.release();
            return;
        }
        holdsSlot = true;
        begunNanos = loop().nanoTime();
        observer().started();
        CallReceiver started = route.method().handler().start(this);
        if (ended) return;
        receiver = started;
        if (route.method().kind().clientStreams()) {
            deliver();
        } else {
            message(Check.present(only));
        }
    }

    private void message(Bytes message) {
        observer().received(message.length());
        if (message.length() > messageBytesMax) {
            fail(tooLong(message.length()));
        } else {
            Check.present(receiver).message(message);
        }
    }

    @Override
    public void request(int messages) {
        requested += messages;
        deliver();
    }

    /** Delivers as many requests as the service has asked for. Malformed input silently half-closes the call. */
    private void deliver() {
        if (delivering || !route.method().kind().clientStreams()) return;
        delivering = true;
        while (requested > 0 && receiver != null && !ended && !halfCloseTold) {
            JsonValues.Next next = values.next();
            if (next instanceof JsonValues.Unfinished) break;
            if (next instanceof JsonValues.TooLong(int bytes)) {
                fail(tooLong(bytes));
                break;
            }
            Bytes message = next instanceof JsonValues.Value(Bytes json) ? parsed(json) : null;
            if (message == null) {
                halfCloseTold = true;
                Check.present(receiver).halfClose();
            } else {
                requested--;
                message(message);
            }
        }
        delivering = false;
        values.shrink();
        hold(values.heldBytes());
        pause(requested == 0 && !halfCloseTold);
    }

    private void pause(boolean wanted) {
        if (ended || bodyEnded || wanted == paused) return;
        paused = wanted;
        exchange.pauseBody(wanted);
    }

    // Ending the call.

    /**
     * Fails the call on a disconnect, a timeout or an invalid request. Notifies the service, and the client if it is
     * still connected.
     */
    private void fail(Status why) {
        if (ended) return;
        CallReceiver current = receiver;
        over(why.code());
        if (current != null) current.cancelled(why);
        answer.finish(why);
        exchange.release();
    }

    private void over(Code code) {
        over();
        if (!holdsSlot) return;
        holdsSlot = false;
        observer().handled(code, loop().nanoTime() - begunNanos);
        slots.release();
    }

    private void over() {
        ended = true;
        if (timer != null) timer.cancel();
        // An idle connection may keep referring to its last call.
        only = null;
        values.discard();
        hold(0);
    }

    private RpcObserver.MethodObserver observer() {
        return route.observers().get(loop().index());
    }

    private void resumed() {
        CallReceiver current = receiver;
        if (!ended && current != null) current.writable();
    }

    // Called by the service.

    @Override
    public String path() {
        return route.method().path();
    }

    @Override
    public Metadata headers() {
        return metadata;
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public Loop loop() {
        return exchange.loop();
    }

    @Override
    public String remoteAddress() {
        return exchange.remoteAddress();
    }

    @Override
    public boolean secure() {
        return exchange.secure();
    }

    /**
     * Always empty. Client certificates identify no user here, because etcd's gateway presents its own certificate to
     * the server.
     */
    @Override
    public List<X509Certificate> peerCertificates() {
        return List.of();
    }

    @Override
    public void responseHeaders(Metadata headers) {
        // no service sets response headers
    }

    @Override
    public void sendHeaders() {
        // sent with the first message
    }

    @Override
    public void send(Bytes message) {
        if (ended) return;
        observer().sent(message.length());
        answer.message(message);
    }

    @Override
    public void send(long length, MessageBody body) {
        if (ended) {
            body.close();
            return;
        }
        observer().sent(length);
        answer.message(length, body);
    }

    @Override
    public boolean writable() {
        return answer.writable();
    }

    @Override
    public boolean admits(long bytes, Runnable again) {
        return ended || exchange.admits(bytes, again);
    }

    @Override
    public void releaseRequest() {
        exchange.serves(0);
    }

    @Override
    public void finish(Status status, Metadata trailers) {
        if (ended) return;
        over(status.code());
        answer.finish(status);
        exchange.release();
    }

    @Override
    public boolean ended() {
        return ended;
    }
}
