package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.JsonValues;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call that came over HTTP: its body is the request, or a sequence of requests; its answer is one JSON object, or
 * one a line. A call with one request begins when its body has ended, one with many at once. Owned by the exchange's
 * loop.
 */
final class JsonCall implements Call, HttpBody {

    private static final Status LEFT = new Status(Code.CANCELLED, "context canceled");
    private static final Status LATE = new Status(Code.DEADLINE_EXCEEDED, "context deadline exceeded");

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
    private @Nullable Bytes only; // the request of a call that has one
    private boolean bodyEnded;
    private int requested;
    private boolean delivering;
    private boolean paused;
    private boolean halfCloseTold;
    private boolean holdsSlot;
    private boolean ended;
    private long begunNanos;

    JsonCall(HttpExchange exchange, Route route, RequestHeaders headers, CallSlots slots, int messageBytesMax) {
        this.exchange = exchange;
        this.route = route;
        this.metadata = headers.metadata();
        this.slots = slots;
        this.messageBytesMax = messageBytesMax;
        this.values = new JsonValues(JsonApi.jsonBytesMax(messageBytesMax));
        this.answer = new CallAnswer(exchange, route, this::resumed);
        long timeout = headers.timeoutNanos();
        // Half the range keeps differences of two times within a long; a wait of 146 years counts as one without end.
        this.deadlineNanos =
                timeout > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : exchange.loop().nanoTime() + timeout;
    }

    /** Reads the request and makes the call. */
    void begin() {
        exchange.onClosed(this::left);
        if (route.method().kind().clientStreams()) call();
        if (!ended) exchange.read(this);
    }

    /** The client has left, or has only closed its sending side: then an answer under way goes on. */
    private void left() {
        if (!ended) {
            fail(LEFT);
        } else if (exchange.ended()) {
            answer.closeBody();
        } else {
            exchange.onClosed(this::left); // it may leave yet
        }
    }

    // The request.

    @Override
    public void chunk(Bytes bytes) {
        // behind the one request, and what is broken, anything may come
        if (ended || only != null || halfCloseTold) return;
        values.feed(bytes);
        if (route.method().kind().clientStreams()) {
            deliver();
        } else {
            readOnly();
        }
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
        if (!ended) call();
    }

    /** Looks for the request of a call that has one; a body without any is an empty message. */
    private void readOnly() {
        switch (values.next()) {
            case JsonValues.Value(Bytes json) -> only = parsed(json);
            case JsonValues.Unfinished _ -> {}
            case JsonValues.End _ -> only = Bytes.EMPTY;
            case JsonValues.Broken(String reason) -> refuse(new Status(Code.INVALID_ARGUMENT, reason));
            case JsonValues.TooLong(int bytes) -> refuse(tooLong(bytes));
        }
    }

    private Status tooLong(int bytes) {
        return new Status(
                Code.RESOURCE_EXHAUSTED,
                "grpc: received message larger than max (" + bytes + " vs. " + messageBytesMax + ")");
    }

    /** The message of a value; null if there is none, and then the call is refused. */
    private @Nullable Bytes parsed(Bytes json) {
        try {
            return JsonRequest.parse(route.request(), json);
        } catch (BadJson wrong) {
            if (!route.method().kind().clientStreams()) refuse(new Status(Code.INVALID_ARGUMENT, wrong.text()));
            return null;
        }
    }

    /** Before the call has begun: no service hears of it. */
    private void refuse(Status why) {
        if (ended) return;
        over();
        answer.refuse(why);
    }

    /** Makes the call, unless its time is over: only now anybody looks. */
    private void call() {
        if (deadlineNanos != Long.MAX_VALUE) {
            long leftNanos = deadlineNanos - loop().nanoTime();
            if (leftNanos <= 0) {
                refuse(LATE);
                return;
            }
            timer = loop().schedule(() -> fail(LATE), leftNanos);
        }
        if (!slots.take(loop(), this::start)) fail(new Status(Code.RESOURCE_EXHAUSTED, "too many calls wait"));
    }

    private void start() {
        if (ended) { // while it waited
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

    /** Hands over requests as far as the service asks for them; what is broken ends the client's side, in silence. */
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
        pause(requested == 0 && !halfCloseTold);
    }

    private void pause(boolean wanted) {
        if (ended || bodyEnded || wanted == paused) return;
        paused = wanted;
        exchange.pauseBody(wanted);
    }

    // How it ends.

    /**
     * The client leaves or does not wait any longer, or the request is none: the service is told, and so is the client
     * if it is still there.
     */
    private void fail(Status why) {
        if (ended) return;
        CallReceiver told = receiver;
        over(why.code());
        answer.closeBody();
        if (told != null) told.cancelled(why);
        answer.fail(why);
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
    }

    private RpcObserver.MethodObserver observer() {
        return route.observers().get(loop().index());
    }

    private void resumed() {
        CallReceiver told = receiver;
        if (!ended && told != null) told.writable();
    }

    // The service's side.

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

    /** None: a certificate names nobody here, as etcd's gateway shows its own to its server. */
    @Override
    public List<X509Certificate> peerCertificates() {
        return List.of();
    }

    @Override
    public void responseHeaders(Metadata headers) {
        // no service here has any
    }

    @Override
    public void sendHeaders() {
        // they come with the first message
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
    public void finish(Status status, Metadata trailers) {
        if (ended) return;
        over(status.code());
        if (status.ok()) {
            answer.end();
        } else {
            answer.fail(status);
        }
    }

    @Override
    public boolean ended() {
        return ended;
    }
}
