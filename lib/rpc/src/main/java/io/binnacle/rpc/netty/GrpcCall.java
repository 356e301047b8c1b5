package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RequestFailure;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.RequestBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One gRPC call on one HTTP/2 stream. Owned by the connection's loop. */
final class GrpcCall extends DeadlineWheel.Deadline implements Call, CallLoop.Owner, ServedStream {

    static final Status DEADLINE = new Status(Code.DEADLINE_EXCEEDED, "context deadline exceeded");
    static final Status CANCELLED = new Status(Code.CANCELLED, "context canceled");
    /** The most that gzip can make of a byte. */
    private static final int INFLATION_MAX = 1032;

    private static final Status BROKEN = new Status(Code.INTERNAL, "internal error; see the server log for details");

    private final GrpcConnection connection;
    private final Http2Stream stream;
    private final MethodTable.Entry method;
    private final Http2Headers headers;
    private final AsciiString contentType;
    private final boolean gzip;
    private final int heapBytes;
    private final long deadlineNanos;
    private final long startedNanos;
    private final Deframer inbound;
    private final RequestBuffer input;
    private final CallOutput output;
    private final CallLoop loop;
    private final CallLimits.Aside aside;
    private @Nullable Metadata metadata; // built lazily; a race is benign
    private @Nullable CallReceiver receiver; // null until the handler has returned
    private Metadata head = Metadata.EMPTY;
    private boolean headSent;
    private boolean clientDone; // END_STREAM has been seen
    private boolean ended;
    private @Nullable Status early; // cancelled before the handler returned
    private @Nullable Status finishStatus; // finish() while the body is still being pulled
    private Metadata finishTrailers = Metadata.EMPTY;

    GrpcCall(
            GrpcConnection connection,
            Http2Stream stream,
            MethodTable.Entry method,
            Http2Headers headers,
            RequestHead request,
            AsciiString contentType) {
        this.connection = connection;
        this.stream = stream;
        this.method = method;
        this.headers = headers;
        this.contentType = contentType;
        this.gzip = request.encoding() == RequestHead.Encoding.GZIP;
        this.heapBytes = request.heapBytes();
        this.startedNanos = connection.loop().nanoTime();
        long timeout = request.timeoutNanos();
        // Capped at half the range so that time differences cannot overflow; a timeout over 146 years means no
        // deadline.
        this.deadlineNanos = timeout < 0 || timeout > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : startedNanos + timeout;
        this.input = new RequestBuffer(connection.account());
        this.inbound = new Deframer(
                this,
                connection.config().receiveBytesMax(),
                gzip,
                !method.method().kind().clientStreams());
        this.output =
                new CallOutput(this, connection, stream, gzip, method.method().kind() == CallKind.UNARY);
        this.loop = new CallLoop(connection.loop(), this, connection.account(), connection.slices());
        this.aside = connection.limits().new Aside();
    }

    /** Hands the call to the service. */
    void begin() {
        method.observer().started();
        if (deadlineNanos != Long.MAX_VALUE) {
            if (late()) {
                fail(DEADLINE);
                return;
            }
            connection.loop().addDeadline(this, deadlineNanos);
        }
        try {
            CallReceiver started = method.method().handler().start(this);
            receiver = started;
            if (early != null) started.cancelled(early);
        } catch (RuntimeException | Error thrown) {
            broken(thrown);
        }
    }

    @Override
    public void broken(Throwable thrown) {
        report(thrown);
        try {
            fail(BROKEN);
        } catch (RuntimeException | Error again) { // even that failed, perhaps for lack of memory
            report(again);
            connection.abort();
        }
    }

    @Override
    public void asideBegins() {
        aside.begin();
    }

    @Override
    public void asideEnds() {
        aside.end();
    }

    /** Reports an exception thrown for this call to the owner of the loops. */
    void report(Throwable thrown) {
        connection.loop().failed(new RequestFailure(method.path(), thrown));
    }

    private boolean late() {
        return deadlineNanos != Long.MAX_VALUE
                && deadlineNanos - connection.loop().nanoTime() <= 0;
    }

    @Override
    public int data(ByteBuf data, boolean end) {
        clientDone |= end;
        int consumed = inbound.data(data, end);
        connection.windows().refuseIfStrained(stream, input);
        return consumed;
    }

    @Override
    public void clientEnded() {
        data(Unpooled.EMPTY_BUFFER, true);
    }

    @Override
    public int heapBytes() {
        return heapBytes;
    }

    @Override
    public void dataSent() {
        output.moved();
    }

    @Override
    public void streamClosed() {
        if (!ended) cancel(CANCELLED);
        output.close();
    }

    @Override
    public void fail(Status why) {
        if (ended) return;
        // Clients take trailers after half a message for an internal error, whatever status they carry.
        boolean cutShort = output.pulls() && why.code() != Code.INTERNAL;
        output.close();
        cancel(why);
        if (cutShort || connection.holdsBack(stream)) { // if the client is not reading, trailers would not arrive
            connection.reset(stream, why.code() == Code.INTERNAL ? Http2Error.INTERNAL_ERROR : Http2Error.CANCEL);
        } else {
            writeEnd(why, Metadata.EMPTY);
        }
    }

    private void cancel(Status why) {
        over(why.code());
        aside.cancelled();
        CallReceiver current = receiver;
        if (current == null) {
            early = why;
            return;
        }
        try {
            current.cancelled(why);
        } catch (RuntimeException | Error thrown) { // the call has ended anyway
            report(thrown);
        }
    }

    private void over(Code code) {
        ended = true;
        inbound.stop();
        input.cancel();
        output.cancel();
        if (deadlineNanos != Long.MAX_VALUE) connection.loop().removeDeadline(this);
        method.observer().handled(code, connection.loop().nanoTime() - startedNanos);
    }

    @Override
    void expired() {
        fail(DEADLINE);
    }

    // Deframer callbacks.

    /** A whole message, decompressed. */
    void message(Bytes message) {
        method.observer().received(message.length());
        if (late()) {
            fail(DEADLINE);
            return;
        }
        CallReceiver current = receiver;
        if (current == null || ended) return;
        if (!method.method().kind().clientStreams()) input.serve(message.length());
        try {
            current.message(message);
        } catch (RuntimeException | Error thrown) {
            broken(thrown);
        }
    }

    /** The client has finished sending. */
    void inboundEnd() {
        CallReceiver current = receiver;
        if (current == null || ended) return;
        try {
            current.halfClose();
        } catch (RuntimeException | Error thrown) {
            broken(thrown);
        }
    }

    /** Reports that this many buffered bytes have been consumed. */
    void consumed(int bytes) {
        connection.windows().consumed(stream, bytes);
    }

    /**
     * The call's only message has declared its length. It is read once it has its permit.
     *
     * @param whole whether all of it has arrived
     */
    void expects(int bytes, boolean compressed, boolean whole) {
        int inflatedBytes = compressed
                ? (int) Math.min(
                        (long) INFLATION_MAX * bytes, connection.config().receiveBytesMax())
                : bytes;
        if (connection.windows().reserve(input, inflatedBytes, loop, () -> read(bytes, inbound.heldBytes() >= bytes))) {
            read(bytes, whole);
        }
    }

    private void read(int bytes, boolean whole) {
        if (ended) return;
        if (!whole) connection.windows().expect(stream, bytes);
        inbound.request(1);
    }

    /** Sets the heap bytes that hold undelivered data. */
    void holds(int bytes) {
        if (method.method().kind().clientStreams()) input.unread(inbound.heldBytes() > 0);
        input.hold(bytes);
    }

    // Called by the service.

    @Override
    public String path() {
        return method.path();
    }

    @Override
    public Metadata headers() {
        Metadata made = metadata;
        if (made == null) {
            made = RequestHead.metadata(headers);
            metadata = made;
        }
        return made;
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String remoteAddress() {
        return connection.peer().address();
    }

    @Override
    public String localAddress() {
        return connection.localAddress();
    }

    @Override
    public boolean secure() {
        return connection.peer().secure();
    }

    @Override
    public List<X509Certificate> peerCertificates() {
        return connection.peer().certificates();
    }

    @Override
    public void responseHeaders(Metadata metadata) {
        head = metadata;
    }

    @Override
    public void sendHeaders() {
        if (over()) return;
        writeHead();
        connection.touch();
    }

    private boolean over() {
        return ended || finishStatus != null;
    }

    private void writeHead() {
        if (headSent) return;
        headSent = true;
        var unused = connection.writeHeaders(stream, ResponseHeaders.head(contentType, gzip, head), false);
    }

    @Override
    public void send(Bytes message) {
        if (over()) return;
        method.observer().sent(message.length());
        try {
            writeHead();
            output.send(message);
        } catch (RuntimeException | Error thrown) { // lets a sender serving many calls continue with the next
            broken(thrown);
        }
        connection.touch();
    }

    @Override
    public void send(long length, MessageBody source) {
        if (over()) {
            source.close();
            return;
        }
        if (length > MESSAGE_BYTES_MAX) {
            source.close();
            finish(
                    new Status(
                            Code.RESOURCE_EXHAUSTED,
                            "grpc: trying to send message larger than max (" + length + " vs. " + MESSAGE_BYTES_MAX
                                    + ")"),
                    Metadata.EMPTY);
            return;
        }
        method.observer().sent(length);
        output.take(length, source);
        try {
            writeHead();
            output.begin();
        } catch (RuntimeException | Error thrown) {
            broken(thrown);
        }
        connection.touch();
    }

    /** Called when the message being pulled has been fully sent. */
    void pulled() {
        Status last = finishStatus;
        if (last != null) end(last, finishTrailers);
    }

    /** Called when the outbound queue has space again. */
    void resume() {
        if (ended) return;
        if (output.pulls()) {
            output.pull();
            connection.touch();
        } else if (writable()) {
            CallReceiver current = receiver;
            if (current != null) current.writable();
        }
    }

    @Override
    public boolean writable() {
        return output.writable();
    }

    @Override
    public boolean admits(long bytes, Runnable again) {
        return over() || output.admits(bytes, again);
    }

    @Override
    public void releaseRequest() {
        input.cancel();
    }

    @Override
    public void request(int messages) {
        if (!over()) inbound.request(messages);
    }

    @Override
    public void finish(Status status, Metadata trailers) {
        if (over()) return;
        if (output.pulls()) {
            finishStatus = status;
            finishTrailers = trailers;
            return;
        }
        end(status, trailers);
    }

    private void end(Status status, Metadata trailers) {
        over(status.code());
        writeEnd(status, trailers);
    }

    private void writeEnd(Status status, Metadata trailers) {
        if (head.size() > 0) writeHead();
        Http2Headers last = headSent
                ? ResponseHeaders.trailers(status, trailers)
                : ResponseHeaders.trailersOnly("200", contentType, status, trailers);
        ChannelFuture written = connection.writeHeaders(stream, last, true);
        if (!clientDone) connection.resetOnceWritten(stream, written);
        connection.touch();
    }

    @Override
    public boolean ended() {
        return over();
    }

    @Override
    public boolean hadTime() {
        return headSent || ended || connection.loop().nanoTime() - startedNanos > SOON_NANOS;
    }

    /** Whether sending has stopped completely, including the rest of a long message. */
    boolean gone() {
        return ended;
    }
}
