package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Batched frames are the bytes that Netty's own writer sends, in fewer buffers. */
class FrameBatchTest {

    private static final Http2Headers OK = new DefaultHttp2Headers().status("200");

    private record Wire(EmbeddedChannel channel, ChannelHandlerContext ctx, Http2FrameWriter writer) {
        static Wire plain() {
            return of(new EmbeddedChannel(), new DefaultHttp2FrameWriter());
        }

        static Wire batched() {
            FrameBatch batch = new FrameBatch();
            CallLimits limits = new CallLimits(RpcConfig.defaults());
            return of(
                    new EmbeddedChannel(batch),
                    new ServerFrames(
                            new DefaultHttp2HeadersEncoder(),
                            batch,
                            KeepAlive.patient(),
                            limits,
                            new DefaultHttp2Connection(true)));
        }

        private static Wire of(EmbeddedChannel channel, Http2FrameWriter writer) {
            channel.pipeline().addLast(new ChannelOutboundHandlerAdapter());
            return new Wire(channel, channel.pipeline().lastContext(), writer);
        }

        ChannelFuture headers(int stream, Http2Headers headers, boolean end) {
            return writer.writeHeaders(ctx, stream, headers, 0, end, ctx.newPromise());
        }

        ChannelFuture data(int stream, ByteBuf data, boolean end) {
            return writer.writeData(ctx, stream, data, 0, end, ctx.newPromise());
        }

        byte[] flushed() {
            ctx.flush();
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (ByteBuf next; (next = channel.readOutbound()) != null; next.release()) {
                all.writeBytes(ByteBufUtil.getBytes(next));
            }
            return all.toByteArray();
        }
    }

    @Test
    void randomFramesMatchThoseOfNettysWriter() {
        long seed = Seed.value();
        assertThat(randomFrames(Wire.batched(), new Random(seed)))
                .isEqualTo(randomFrames(Wire.plain(), new Random(seed)));
    }

    private static byte[] randomFrames(Wire wire, Random random) {
        List<ChannelFuture> written = new ArrayList<>();
        List<ByteBuf> payloads = new ArrayList<>();
        for (int count = 0; count < 2_000; count++) {
            int stream = 1 + 2 * random.nextInt(1 << 30);
            boolean end = random.nextBoolean();
            byte[] bytes = new byte[random.nextInt(1 << random.nextInt(17))];
            random.nextBytes(bytes);
            switch (random.nextInt(8)) {
                case 0 -> wire.ctx().flush();
                case 1 ->
                    written.add(wire.writer()
                            .writeRstStream(
                                    wire.ctx(),
                                    stream,
                                    Http2Error.CANCEL.code(),
                                    wire.ctx().newPromise()));
                case 2, 3, 4 ->
                    written.add(wire.headers(
                            stream,
                            new DefaultHttp2Headers().status("200").add("text", "~".repeat(bytes.length)),
                            end));
                default -> {
                    payloads.add(Unpooled.buffer().writeBytes(bytes));
                    written.add(wire.data(stream, payloads.getLast(), end));
                }
            }
        }
        byte[] all = wire.flushed();
        assertThat(written).allMatch(ChannelFuture::isSuccess);
        assertThat(payloads).allMatch(payload -> payload.refCnt() == 0);
        return all;
    }

    @Test
    void aUnaryResponseIsOneBufferAndIsWrittenOnlyWhenFlushed() {
        Wire wire = Wire.batched();
        List<ChannelFuture> written = List.of(
                wire.headers(1, OK, false),
                wire.data(1, Unpooled.buffer().writeZero(300), false),
                wire.headers(1, OK, true));
        assertThat(written).noneMatch(ChannelFuture::isDone);
        wire.ctx().flush();
        assertThat(wire.channel().outboundMessages()).hasSize(1);
        assertThat(written).allMatch(ChannelFuture::isSuccess);
    }

    @Test
    void aFullBatchIsPassedOnWithoutAFlush() {
        Wire wire = Wire.batched();
        for (int count = 0; count < 100; count++) {
            var unused = wire.data(1, Unpooled.buffer().writeZero(1000), false);
        }
        assertThat(wire.channel().unsafe().outboundBuffer().totalPendingWriteBytes())
                .isGreaterThan(100_000 - FrameBatch.FULL_BYTES);
    }

    @Test
    void headersThatTheClientRefusesLeaveNoTrace() throws Http2Exception {
        List<byte[]> sent = new ArrayList<>();
        for (Wire wire : List.of(Wire.batched(), Wire.plain())) {
            wire.writer().configuration().headersConfiguration().maxHeaderListSize(100);
            var unused = wire.headers(1, OK, false);
            ChannelFuture refused = wire.headers(1, new DefaultHttp2Headers().add("text", "x".repeat(200)), true);
            assertThat(refused.cause()).isInstanceOf(Http2Exception.class);
            var ignored = wire.headers(3, OK, true);
            sent.add(wire.flushed());
        }
        assertThat(sent.getFirst()).isNotEmpty().isEqualTo(sent.getLast());
    }

    @Test
    void framesFailIfTheConnectionClosesFirst() {
        Wire wire = Wire.batched();
        ChannelFuture before = wire.headers(1, OK, false);
        wire.channel().unsafe().close(wire.channel().newPromise()); // as when the client disconnects
        wire.channel().runPendingTasks();
        assertThat(before.cause()).isInstanceOf(ClosedChannelException.class);
        assertThat(wire.headers(3, OK, false).cause()).isInstanceOf(ClosedChannelException.class);
    }
}
