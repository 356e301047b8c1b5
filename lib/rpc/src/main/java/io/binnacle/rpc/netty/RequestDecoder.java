package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ByteProcessor;
import java.util.List;

/**
 * Parses requests as Go's HTTP library does: lines in the head may end with a bare LF, but lines in a chunked body may
 * not. Heads are passed to Netty's decoder complete and with CRLF endings, so that it can stay strict. Fields are
 * validated in {@link RequestCheck}, not here. Owned by the connection's loop.
 */
final class RequestDecoder extends HttpRequestDecoder {

    private static final int LINE_BYTES_MAX = 64 * 1024;

    /** The heap that a parsed field takes beside its text. */
    static final int FIELD_BYTES = 128;

    private static final int FIELD_WIRE_BYTES_MIN = 4;

    private final int headerBytesMax;
    private final HeadTimer timer;
    private final PartialInput undecoded;
    private int lines; // of the current head, so far
    private long headBytesMax; // the heap for the largest head so far; Netty never shrinks its line buffer
    private long framingBytes; // consumed since the last part of the body; trailers are parsed as they arrive
    private boolean inBody;
    private boolean lost; // everything after invalid HTTP is discarded
    private int searched; // bytes of the current head scanned so far
    private int lineAt; // offset of its current line
    private int requestLineBytes; // 0 until the request line is complete
    private boolean bare; // some line ends with a bare LF

    RequestDecoder(int headerBytesMax, int chunkBytesMax, HeadTimer timer, PartialInput undecoded) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                .setMaxHeaderSize(headerBytesMax)
                .setMaxChunkSize(chunkBytesMax)
                .setHeadersFactory(DefaultHttpHeadersFactory.headersFactory().withValidation(false)));
        this.headerBytesMax = headerBytesMax;
        this.timer = timer;
        this.undecoded = undecoded;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        undecoded.settle(this, ctx, internalBuffer(), headBytesMax);
        super.channelReadComplete(ctx);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
        int before = out.size();
        if (lost) {
            in.skipBytes(in.readableBytes());
        } else if (inBody) {
            int from = in.readerIndex();
            super.decode(ctx, in, out);
            framingBytes = out.size() > before ? 0 : framingBytes + in.readerIndex() - from;
            headBytesMax = Math.max(headBytesMax, framingBytes * FIELD_BYTES / FIELD_WIRE_BYTES_MIN);
        } else {
            head(ctx, in, out);
        }
        for (int at = before; at < out.size(); at++) {
            HttpObject part = (HttpObject) out.get(at);
            inBody = !(part instanceof LastHttpContent);
            lost |= part.decoderResult().isFailure();
        }
    }

    private void head(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
        if (searched == 0) skipEmptyLines(in);
        if (!in.isReadable()) return;
        int length = headLength(in);
        if (length < 0) {
            timer.start();
            if (requestLineBytes == 0 && searched > LINE_BYTES_MAX) {
                refuse(in, out, new TooLongHttpLineException("request line exceeds " + LINE_BYTES_MAX + " bytes"));
            } else if (searched - requestLineBytes > headerBytesMax) {
                refuse(in, out, new TooLongHttpHeaderException("header exceeds " + headerBytesMax + " bytes"));
            }
            return;
        }
        timer.stop();
        headBytesMax = Math.max(headBytesMax, 3L * length + (long) lines * FIELD_BYTES);
        if (!isRequestLine(in)) {
            refuse(in, out, new IllegalArgumentException("malformed request line"));
        } else if (bare) {
            super.decode(ctx, withCarriageReturns(in.readSlice(length)), out);
        } else {
            super.decode(ctx, in, out);
        }
        searched = 0;
        lines = 0;
        lineAt = 0;
        requestLineBytes = 0;
        bare = false;
    }

    private static void skipEmptyLines(ByteBuf in) {
        while (in.isReadable() && (in.getByte(in.readerIndex()) == '\r' || in.getByte(in.readerIndex()) == '\n')) {
            in.skipBytes(1);
        }
    }

    /**
     * The length of the head including its final empty line, or -1 if that line has not arrived yet. No byte is scanned
     * twice.
     */
    private int headLength(ByteBuf in) {
        int start = in.readerIndex();
        while (true) {
            int feed = in.indexOf(start + searched, in.writerIndex(), (byte) '\n');
            if (feed < 0) {
                searched = in.readableBytes();
                return -1;
            }
            boolean returned = feed > start + lineAt && in.getByte(feed - 1) == '\r';
            boolean empty = feed - start - lineAt == (returned ? 1 : 0);
            bare |= !returned;
            searched = feed + 1 - start;
            lineAt = searched;
            lines++;
            if (requestLineBytes == 0) requestLineBytes = searched;
            if (empty) return searched;
        }
    }

    /** Whether the first line has three parts separated by single spaces and no control characters. */
    private boolean isRequestLine(ByteBuf in) {
        int end = requestLineBytes - 1;
        if (in.getByte(in.readerIndex() + end - 1) == '\r') end--;
        Words words = new Words();
        return in.forEachByte(in.readerIndex(), end, words) < 0 && words.spaces == 2;
    }

    private static final class Words implements ByteProcessor {
        private int spaces;

        @Override
        public boolean process(byte value) {
            if (value == ' ') spaces++;
            return (value & 0xff) >= ' ' && value != 0x7f;
        }
    }

    private static ByteBuf withCarriageReturns(ByteBuf head) {
        ByteBuf whole = Unpooled.buffer(head.readableBytes() + head.readableBytes() / 8);
        byte before = 0;
        while (head.isReadable()) {
            byte next = head.readByte();
            if (next == '\n' && before != '\r') whole.writeByte('\r');
            whole.writeByte(next);
            before = next;
        }
        return whole;
    }

    private void refuse(ByteBuf in, List<Object> out, Exception why) {
        in.skipBytes(in.readableBytes());
        HttpMessage none = createInvalidMessage();
        none.setDecoderResult(DecoderResult.failure(why));
        out.add(none);
    }

    /** A truncated head still gets a response. */
    @Override
    protected void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
        super.decodeLast(ctx, in, out);
        if (!lost && !inBody && in.isReadable()) {
            lost = true;
            refuse(in, out, new IllegalArgumentException("incomplete request head"));
        }
    }
}
