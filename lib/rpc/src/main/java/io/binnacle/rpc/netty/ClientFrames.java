package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2HeadersDecoder;

/**
 * Netty's frame reader, with a limit on the unfinished header blocks of all connections. Netty collects
 * each in direct memory and does not tell its size, so the frames are counted here. Owned by the connection's loop.
 */
final class ClientFrames extends DefaultHttp2FrameReader {

    private final ServerMemory memory;
    private int aheadBytes; // from the reader's place in the input to the first frame not yet counted
    private long blockBytes; // the size of the latest header block, without its END_HEADERS frame
    private boolean blockEnds; // whether the END_HEADERS frame has begun to arrive
    private long countedBytes;
    private boolean refused;

    ClientFrames(Http2HeadersDecoder headers, ServerMemory memory) {
        super(headers);
        this.memory = memory;
    }

    @Override
    public void readFrame(ChannelHandlerContext ctx, ByteBuf input, Http2FrameListener listener) throws Http2Exception {
        if (refused) {
            input.skipBytes(input.readableBytes());
            return;
        }
        int at = input.readerIndex() + aheadBytes;
        while (at <= input.writerIndex() - Http2CodecUtil.FRAME_HEADER_LENGTH) at += scanFrame(input, at);
        try {
            super.readFrame(ctx, input, listener);
        } finally {
            aheadBytes = Math.max(0, at - input.readerIndex());
        }
        if (!count(blockEnds && aheadBytes == 0 ? 0 : blockBytes)) {
            refused = true;
            memory.evicted(ctx.channel(), blockBytes);
            close(); // now, since the connection may stay until the client reads the error
            throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many unfinished header blocks");
        }
    }

    /** Counts the frame at this offset if it belongs to a header block, and returns its length. */
    private int scanFrame(ByteBuf input, int at) {
        int lengthAndType = input.getInt(at);
        int length = lengthAndType >>> 8;
        byte type = (byte) lengthAndType;
        if (blockEnds) blockBytes = 0;
        if (type == Http2FrameTypes.HEADERS
                || type == Http2FrameTypes.PUSH_PROMISE
                || type == Http2FrameTypes.CONTINUATION) {
            blockEnds = (input.getByte(at + 4) & Http2Flags.END_HEADERS) != 0;
            if (!blockEnds) blockBytes += Math.min(length, RpcConfig.FRAME_BYTES_MAX); // Netty rejects longer ones
        }
        return Http2CodecUtil.FRAME_HEADER_LENGTH + length;
    }

    private boolean count(long bytes) {
        long more = bytes - countedBytes;
        countedBytes = bytes;
        return more == 0 || memory.direct.inHeaderBlocks(more);
    }

    @Override
    public void close() {
        super.close();
        blockBytes = 0;
        count(0);
    }
}
