package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A non-gRPC request on an HTTP/2 connection, as browsers and curl send over TLS. Owned by the connection's loop. Body
 * data is buffered, up to the flow control window, until it is read.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write ends the connection, which is handled elsewhere
final class Http2Exchange extends ServedExchange implements ServedStream {

    /** Fields that belong to HTTP/1 connections and may not be sent here (RFC 9113 §8.2.2). */
    private static final Set<String> HOP_BY_HOP = Set.of("connection", "keep-alive", "transfer-encoding", "upgrade");

    private static final Bytes BROKEN = Bytes.utf8("Internal Server Error\n");

    private final GrpcConnection connection;
    private final Http2Stream stream;
    private final int heapBytes;
    private final long startedNanos;
    private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
    private int unreadWindow; // window bytes occupied by unread data
    private boolean bodyEnded;
    private boolean bodyEndTold;

    Http2Exchange(GrpcConnection connection, Http2Stream stream, Http2Headers head, int heapBytes) {
        super(
                String.valueOf(head.method()),
                String.valueOf(head.path()),
                headers(head),
                connection.peer(),
                connection.loop(),
                connection.account(),
                new ResponseBuffer(connection.account()));
        this.heapBytes = heapBytes;
        this.connection = connection;
        this.stream = stream;
        this.startedNanos = loop.nanoTime();
    }

    private static Metadata headers(Http2Headers head) {
        Metadata.Builder fields = Metadata.builder();
        if (head.authority() != null) fields.add("host", head.authority().toString());
        head.forEach(field -> {
            if (!field.getKey().isEmpty() && field.getKey().charAt(0) != ':') {
                fields.add(field.getKey().toString(), field.getValue().toString());
            }
        });
        return fields.build();
    }

    @Override
    public void broken(Throwable thrown) {
        report(thrown);
        if (ended || left) return;
        try {
            if (started) {
                connection.reset(stream, Http2Error.INTERNAL_ERROR);
                streamClosed();
            } else {
                respond(INTERNAL_SERVER_ERROR, PLAIN_TEXT, BROKEN);
                tellGone();
            }
        } catch (RuntimeException | Error again) { // even that failed, perhaps for lack of memory
            report(again);
            connection.abort();
        }
    }

    // Inbound events.

    @Override
    public int data(ByteBuf data, boolean end) {
        int length = data.readableBytes();
        if (ended || left) return length; // discarded
        unread.writeBytes(ByteBufUtil.getBytes(data));
        unreadWindow += length;
        input.add(length);
        bodyEnded |= end;
        guarded(this::deliver);
        connection.windows().refuseIfStrained(stream, input);
        return 0;
    }

    @Override
    public void clientEnded() {
        bodyEnded = true;
        guarded(this::deliver);
    }

    private void deliver() {
        HttpBody receiver = body;
        if (receiver == null || paused || ended || left) return;
        if (unread.size() > 0) {
            Bytes chunk = Bytes.of(unread.toByteArray());
            unread.reset();
            giveBack();
            receiver.chunk(chunk);
        }
        if (!bodyEnded || bodyEndTold || ended || left) return;
        bodyEndTold = true;
        receiver.end();
    }

    private void giveBack() {
        int held = unreadWindow;
        unreadWindow = 0;
        if (held == 0) return;
        input.add(-held);
        connection.windows().consumed(stream, held);
    }

    @Override
    public boolean hadTime() {
        return started || ended || connection.loop().nanoTime() - startedNanos > SOON_NANOS;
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
        if (body instanceof WholeBody whole) whole.drop();
        giveBack();
        if (ended || left) return;
        left = true;
        tellGone();
    }

    @Override
    public void fail(Status why) {
        if (ended || left) return;
        connection.reset(stream, Http2Error.CANCEL);
        streamClosed();
    }

    // The request.

    @Override
    public String path() {
        return super.path();
    }

    @Override
    public void readAll(int bytesMax, Consumer<Bytes> whole, Runnable tooLong) {
        read(new WholeBody(this, bytesMax, whole, tooLong));
    }

    @Override
    public void read(HttpBody receiver) {
        Check.that(body == null, "the body is already being read");
        body = receiver;
        loop.execute(this::deliver);
    }

    @Override
    public boolean reserve(int bodyBytes, Runnable then) {
        Runnable widen = () -> {
            if (!bodyEnded && !ended()) connection.windows().expect(stream, bodyBytes);
        };
        boolean granted = connection.windows().reserve(input, bodyBytes, loop, () -> {
            widen.run();
            then.run();
        });
        if (granted) widen.run();
        return granted;
    }

    @Override
    public void pauseBody(boolean pause) {
        paused = pause;
        input.unread(pause);
        if (!pause) loop.execute(this::deliver);
    }

    // The response.

    @Override
    public void respond(int status, Metadata fields, Bytes content) {
        if (ended || left) return;
        Http2Headers head = head(status, fields);
        if (!head.contains("content-length")) head.set("content-length", Integer.toString(content.length()));
        boolean bare = content.isEmpty() || method().equals("HEAD");
        started = true;
        connection.writeHeaders(stream, head, bare);
        if (!bare) writeData(content, true);
        over();
    }

    private Http2Headers head(int status, Metadata own) {
        Check.that(!started, "the response has already started");
        Metadata fields = always.and(own);
        Http2Headers head = new DefaultHttp2Headers(false).status(Integer.toString(status));
        for (int at = 0; at < fields.size(); at++) {
            String name = fields.name(at).toLowerCase(Locale.ROOT);
            if (!HOP_BY_HOP.contains(name)) head.add(name, fields.value(at));
        }
        if (!head.contains("date")) {
            head.set("date", date(Instant.now()));
        }
        return head;
    }

    @Override
    public void start(int status, Metadata fields) {
        if (ended || left) return;
        Http2Headers head = head(status, fields);
        started = true;
        connection.writeHeaders(stream, head, false);
        connection.touch();
    }

    @Override
    public void write(Bytes bytes) {
        if (ended || left || bytes.isEmpty() || method().equals("HEAD")) return;
        Check.that(started, "the response has not started");
        writeData(bytes, false);
    }

    private void writeData(Bytes bytes, boolean last) {
        int length = bytes.length();
        output.queue(length);
        output.sent();
        ChannelPromise written = connection.promise();
        written.addListener((ChannelFutureListener) unused -> {
            boolean was = writable();
            output.queue(-length);
            if (!was && writable()) loop.execute(this::resume);
        });
        connection.writeData(stream, wrapped(bytes), last, written);
        connection.touch();
    }

    @Override
    public boolean writable() {
        return !left && output.queuedBytes() < RpcConfig.QUEUE_BYTES_HIGH;
    }

    @Override
    public void end() {
        if (ended || left) return;
        Check.that(started, "the response has not started");
        writeData(Bytes.EMPTY, true);
        over();
    }

    private void over() {
        ended = true;
        giveBack();
        connection.touch();
    }

    @Override
    public void abort() {
        if (left) return;
        left = true;
        connection.reset(stream, Http2Error.CANCEL);
        if (!ended) loop.execute(this::tellGone); // later, since the handler may be within a write
    }

    /** An HTTP/2 stream cannot switch protocols, so the request is rejected as not implemented. */
    @Override
    public void upgrade(Metadata fields, HttpBody received) {
        if (!ended()) respond(501, Metadata.EMPTY, Bytes.EMPTY);
    }
}
