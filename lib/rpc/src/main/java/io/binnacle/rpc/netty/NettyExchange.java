package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.Metadata;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.Instant;
import java.util.function.Consumer;

/** One request on an HTTP/1.x connection. Owned by the connection's loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection, which is handled elsewhere
final class NettyExchange extends ServedExchange {
    /** A longer chunk is not worth copying. */
    private static final int FRAMED_BYTES_MAX = 8 << 10;

    private static final int CONTINUE = 100;
    private static final int BAD_REQUEST = 400;

    private final HttpConnection connection;
    private final boolean http10;
    private final boolean headRequest;
    private boolean continueAwaited;
    private boolean mustClose;
    private boolean chunked;
    private boolean streams; // chunked, with a status that has a body
    private long chunkLeft; // bytes that a begun chunk still lacks
    private boolean upgraded;

    NettyExchange(HttpConnection connection, HttpRequest request, boolean http10) {
        super(
                request.method().name(),
                request.uri(),
                HttpFields.metadata(request.headers()),
                connection.peer(),
                connection.loop(),
                connection.writes().account(),
                connection.writes().output());
        this.connection = connection;
        this.http10 = http10;
        this.headRequest = request.method().equals(HttpMethod.HEAD);
        this.continueAwaited = HttpUtil.is100ContinueExpected(request);
    }

    @Override
    public void broken(Throwable thrown) {
        report(thrown);
        try {
            always = Metadata.EMPTY; // these fields may have caused the exception
            refuse(INTERNAL_SERVER_ERROR, "Internal Server Error\n");
        } catch (RuntimeException | Error again) { // even that failed, perhaps for lack of memory
            report(again);
            abort();
        }
    }

    /**
     * Ends the exchange with this response, or by closing the connection if a response has already started, and
     * notifies the service.
     */
    private void refuse(int status, String text) {
        if (ended || left) return;
        mustClose = true;
        if (started) {
            abort();
        } else {
            respond(status, PLAIN_TEXT, Bytes.utf8(text));
        }
        tellGone();
    }

    // The request body.

    @Override
    public void readAll(int bytesMax, Consumer<Bytes> whole, Runnable tooLong) {
        read(new WholeBody(this, bytesMax, whole, () -> {
            mustClose = true;
            tooLong.run();
        }));
    }

    @Override
    public void read(HttpBody receiver) {
        Check.that(body == null, "the body is already being read");
        body = receiver;
        if (continueAwaited && !started && !ended && !left) {
            connection
                    .context()
                    .write(new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(CONTINUE), Unpooled.EMPTY_BUFFER));
            connection.touch();
        }
        continueAwaited = false;
        connection.bodyWanted(paused);
    }

    @Override
    public boolean reserve(int bodyBytes, Runnable then) {
        return input.reserve(bodyBytes, loop, then);
    }

    @Override
    public void pauseBody(boolean pause) {
        paused = pause;
        connection.bodyWanted(pause);
    }

    /** See {@link HttpBody#patienceNanos}. */
    long patienceNanos() {
        return body == null ? 0 : body.patienceNanos();
    }

    /** Whether this exchange is ready for the next chunk of the body. */
    boolean wantsBody() {
        return body != null && !paused;
    }

    void chunk(ByteBuf bytes) {
        HttpBody receiver = body;
        if (receiver != null && !ended())
            guarded(() -> receiver.chunk(bytes.retain().nioBuffer(), bytes::release));
    }

    void bodyEnd() {
        if (body != null && !ended()) guarded(body::end);
    }

    /**
     * Called when the rest of the body will never arrive. A handler reading the body may respond to that itself; one
     * that is not reading it responds as usual.
     */
    void bodyCut() {
        if (body == null) return;
        gone(false);
        refuse(BAD_REQUEST, "error reading body\n");
    }

    // The response.

    @Override
    public void respond(int status, Metadata fields, Bytes content) {
        if (ended || left) return;
        Check.that(!started, "the response has already started");
        DefaultFullHttpResponse answer = new DefaultFullHttpResponse(
                version(),
                status(status),
                Unpooled.wrappedBuffer(content.array(), content.offset(), headRequest ? 0 : content.length()));
        fill(answer, fields);
        if (!answer.headers().contains(HttpHeaderNames.CONTENT_LENGTH)) {
            answer.headers().set(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(content.length()));
        }
        connection.context().write(answer);
        complete();
    }

    @Override
    public void start(int status, Metadata fields) {
        if (ended || left) return;
        Check.that(!started, "the response has already started");
        started = true;
        DefaultHttpResponse answer = new DefaultHttpResponse(version(), status(status));
        if (fields.get("content-length") == null) {
            if (http10) {
                mustClose = true;
            } else {
                chunked = true;
            }
        }
        fill(answer, fields);
        streams = chunked && status == 200 && !headRequest;
        if (chunked) answer.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        connection.context().write(answer);
        connection.touch();
    }

    private HttpVersion version() {
        return http10 ? HttpVersion.HTTP_1_0 : HttpVersion.HTTP_1_1;
    }

    private static HttpResponseStatus status(int code) {
        HttpResponseStatus known = HttpResponseStatus.valueOf(code);
        // For unknown codes, Netty generates a reason phrase from the status class and the code in parentheses.
        return known.reasonPhrase().endsWith("(" + code + ")")
                ? new HttpResponseStatus(code, "status code " + code)
                : known;
    }

    private void fill(HttpResponse answer, Metadata fields) {
        HttpHeaders target = answer.headers();
        HttpFields.add(always, target);
        HttpFields.add(fields, target);
        if (!target.contains(HttpHeaderNames.DATE)) {
            target.set(HttpHeaderNames.DATE, date(Instant.now()));
        }
        // Without a 100 Continue the client might not send the body, so it could not be distinguished from the next
        // request.
        mustClose |= continueAwaited || target.contains(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE, true);
        continueAwaited = false;
        if (mustClose || !connection.staysOpen()) {
            if (!http10) target.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else if (http10) {
            target.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
    }

    @Override
    public void write(Bytes bytes) {
        if (ended || left || bytes.isEmpty()) return;
        Check.that(started, "the response has not started");
        if (upgraded) {
            connection.context().write(wrapped(bytes));
        } else if (chunkLeft > 0) {
            Check.that(bytes.length() <= chunkLeft, "a chunk is longer than announced");
            chunkLeft -= bytes.length();
            connection.writeEncoded(wrapped(bytes));
            if (chunkLeft == 0) connection.writeEncoded(wrapped(Bytes.utf8("\r\n")));
        } else if (streams && bytes.length() <= FRAMED_BYTES_MAX) {
            connection.writeEncoded(chunk(bytes));
        } else if (!headRequest) {
            connection.context().write(new DefaultHttpContent(wrapped(bytes)));
        }
        output.sent();
        connection.touch();
    }

    @Override
    public void beginChunk(long lengthBytes) {
        if (ended || left || !streams) return;
        Check.that(chunkLeft == 0 && lengthBytes > 0, "a chunk is unfinished or empty");
        chunkLeft = lengthBytes;
        connection.writeEncoded(wrapped(Bytes.utf8(Long.toHexString(lengthBytes) + "\r\n")));
    }

    /** Frames a chunk in one buffer. Netty's encoder would make three, each with its own way through the pipeline. */
    private static ByteBuf chunk(Bytes bytes) {
        String size = Integer.toHexString(bytes.length());
        byte[] chunk = new byte[size.length() + bytes.length() + 4];
        int at = 0;
        for (; at < size.length(); at++) chunk[at] = (byte) size.charAt(at);
        chunk[at] = chunk[chunk.length - 2] = '\r';
        chunk[at + 1] = chunk[chunk.length - 1] = '\n';
        System.arraycopy(bytes.array(), bytes.offset(), chunk, at + 2, bytes.length());
        return Unpooled.wrappedBuffer(chunk);
    }

    @Override
    public boolean writable() {
        return !left && connection.context().channel().isWritable();
    }

    @Override
    public void end() {
        if (ended || left) return;
        if (upgraded) {
            mustClose = true;
        } else {
            Check.that(started, "the response has not started");
            Check.that(chunkLeft == 0, "a chunk is shorter than announced");
            connection.context().write(LastHttpContent.EMPTY_LAST_CONTENT);
        }
        complete();
    }

    private void complete() {
        ended = true;
        connection.touch();
        connection.answered(this);
    }

    /** Whether the connection ends with the response, whatever is left of the request. */
    boolean mustClose() {
        return mustClose;
    }

    /** Called when the client disconnects or half-closes. */
    void gone(boolean whole) {
        if (ended) return;
        if (whole) left = true;
        tellGone();
    }

    @Override
    public void abort() {
        left = true;
        connection.context().close();
    }

    @Override
    public void upgrade(Metadata fields, HttpBody received) {
        if (ended || left) return;
        Check.that(!started, "the response has already started");
        started = true;
        upgraded = true;
        body = received;
        DefaultHttpResponse answer =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
        HttpFields.add(fields, answer.headers());
        connection.context().write(answer);
        connection.touch();
        connection.upgrade();
    }
}
