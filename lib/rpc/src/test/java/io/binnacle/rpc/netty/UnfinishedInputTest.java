package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A silent client holds no direct memory, or only a limited share. */
class UnfinishedInputTest {

    private static final int CONTINUATION = 9;
    private static final byte[] FIELD = RawClient.block("name", "v".repeat(1000));

    private final ServerMemory memory = new ServerMemory(new DirectMemory(2 * 3L * FIELD.length), 1 << 30);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final WriteGate gate = new WriteGate(channel, memory, memory.clients.new Ticker());

    UnfinishedInputTest() {
        channel.pipeline().addLast(gate);
    }

    @ParameterizedTest
    @ValueSource(ints = {3000, 40_000})
    void theReadBufferIsReleasedWhileARequestIsIncomplete(int bytes) {
        List<ProtocolSniffer.Protocol> chosen = new ArrayList<>();
        channel.pipeline()
                .addLast(new ProtocolSniffer(
                        new HeadTimer(channel, Long.MAX_VALUE / 2),
                        new PartialInput(gate.account()),
                        () -> false,
                        (unused, which) -> chosen.add(which)));
        ByteBuf read = Unpooled.directBuffer(256 * 1024);
        read.writeCharSequence("GET /" + "a".repeat(bytes - 5), StandardCharsets.US_ASCII);

        channel.writeInbound(read);
        assertThat(read.refCnt()).isZero();
        assertThat(memory.heap().used()).isEqualTo(bytes);

        channel.writeInbound(Unpooled.copiedBuffer(" HTTP/1.1\r\n", StandardCharsets.US_ASCII));
        assertThat(chosen).containsExactly(ProtocolSniffer.Protocol.HTTP1);
        ByteBuf head = channel.readInbound();
        assertThat(head.readableBytes()).isEqualTo(bytes + 11);
        head.release();
        assertThat(memory.heap().used()).isZero();
    }

    @Test
    void theReadBufferIsReleasedWhileATlsRecordIsIncomplete() {
        channel.pipeline().addFirst(new WholeRecords(() -> true));
        byte[] second = Arrays.copyOf(new byte[] {23, 3, 3, 0x10, 0}, 5 + 0x1000);
        ByteBuf read = Unpooled.directBuffer(256 * 1024).writeBytes(new byte[] {23, 3, 3, 0, 1, 7});
        read.writeBytes(second, 0, second.length - 1);

        channel.writeInbound(read);
        ByteBuf whole = channel.readInbound();
        assertThat(whole.readableBytes()).isEqualTo(6);
        whole.release();
        assertThat(read.refCnt()).isZero();
        assertThat(memory.heap().used()).isEqualTo(second.length - 1);

        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        ByteBuf rest = channel.readInbound();
        assertThat(rest).isEqualTo(Unpooled.wrappedBuffer(second));
        rest.release();
        assertThat(memory.heap().used()).isZero();
    }

    /** One connection's input, read a few bytes at a time. */
    private final class Client {
        final ClientFrames frames = new ClientFrames(new DefaultHttp2HeadersDecoder(false, 1 << 20), memory);
        private final ChannelHandlerContext ctx = channel.pipeline().firstContext();
        private final ByteBuf input = Unpooled.buffer();

        void send(int type, int flags, int bytesLeftOut) throws Http2Exception {
            ByteBuf frame = Unpooled.buffer()
                    .writeMedium(FIELD.length)
                    .writeByte(type)
                    .writeByte(flags)
                    .writeInt(1);
            frame.writeBytes(FIELD, 0, FIELD.length - bytesLeftOut);
            while (frame.isReadable()) {
                input.discardReadBytes().writeBytes(frame, Math.min(7, frame.readableBytes()));
                frames.readFrame(ctx, input, new Http2FrameAdapter());
            }
        }

        Client begin(int count) throws Http2Exception {
            for (int at = 0; at < count; at++) send(at == 0 ? RawClient.HEADERS : CONTINUATION, 0, 0);
            return this;
        }
    }

    @Test
    void unfinishedHeaderBlocksShareALimitUntilTheyEndOrTheirConnectionCloses() throws Http2Exception {
        List<ServerMemory.Eviction> evictions = new ArrayList<>();
        memory.onEviction(evictions::add);
        Client ending = new Client();
        for (int round = 0; round < 3; round++) ending.begin(3).send(CONTINUATION, RawClient.END_HEADERS, 0);

        Client stalled = new Client().begin(2);
        stalled.send(CONTINUATION, RawClient.END_HEADERS, 1);
        assertThatThrownBy(() -> new Client().begin(2)).hasMessage("too many unfinished header blocks");
        Client small = new Client().begin(1);
        ending.send(RawClient.HEADERS, RawClient.END_HEADERS, 0);

        stalled.frames.close();
        small.frames.close();
        new Client().begin(3).frames.close();
        assertThat(evictions).hasSize(1);
    }
}
