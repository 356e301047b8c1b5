package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Output for clients that do not read is buffered on the heap, within limits; only one chunk is handed to the socket.
 */
@SuppressWarnings("FutureReturnValueIgnored") // only the channel's state matters
class WriteGateTest {

    private static final int PIECE = 64 * 1024;
    private static final long PLENTY = 1L << 40;

    private final ServerMemory memory = new ServerMemory(new DirectMemory(16 * PIECE), 10_000_000);
    private final Buffers.Ticker ticker = memory.clients.new Ticker();
    private final List<ServerMemory.Eviction> evictions = new ArrayList<>();

    WriteGateTest() {
        memory.onEviction(evictions::add);
    }

    /** A channel whose socket accepts only as many bytes as the test allows. */
    private final class SlowChannel extends EmbeddedChannel {
        private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
        private int room;
        private long offeredBytes;

        SlowChannel(ServerMemory memory) {
            pipeline().addLast(new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
                    offeredBytes += ((ByteBuf) message).readableBytes();
                    ctx.write(message, promise);
                }
            });
            pipeline().addLast(new WriteGate(this, memory, ticker));
        }

        @Override
        protected void doWrite(ChannelOutboundBuffer in) {
            for (Object next = in.current(); next != null; next = in.current()) {
                ByteBuf bytes = (ByteBuf) next;
                int count = Math.min(room, bytes.readableBytes());
                if (count == 0 && bytes.isReadable()) return;
                taken.writeBytes(ByteBufUtil.getBytes(bytes, bytes.readerIndex(), count));
                room -= count;
                in.removeBytes(count);
            }
        }

        void takes(int bytes) {
            room = bytes;
            unsafe().flush();
            runPendingTasks();
        }

        boolean staysOpen() {
            runPendingTasks();
            return isOpen();
        }

        /** What the socket has been handed, and has not taken. */
        long withSocket() {
            return offeredBytes - taken.size();
        }
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aSocketHasAPieceOfALongAnswerAndSendsAllInOrder() {
        SlowChannel channel = new SlowChannel(memory);
        byte[] answer = random(2_000_000);
        channel.write(Unpooled.wrappedBuffer(answer, 0, 30));
        channel.write(Unpooled.wrappedBuffer(answer, 30, 1_000_000));
        ChannelFuture last =
                channel.writeAndFlush(Unpooled.wrappedBuffer(answer, 1_000_030, answer.length - 1_000_030));
        channel.runPendingTasks();

        assertThat(channel.withSocket()).isLessThanOrEqualTo(PIECE);
        assertThat(channel.isWritable()).isFalse();
        for (int round = 0; channel.taken.size() < answer.length; round++) {
            assertThat(last.isDone()).isFalse();
            channel.takes(10_000 + 37 * round);
            assertThat(channel.withSocket()).isLessThanOrEqualTo(PIECE);
        }
        assertThat(channel.taken.toByteArray()).isEqualTo(answer);
        assertThat(last.isSuccess()).isTrue();
        assertThat(channel.isWritable()).isTrue();
    }

    @Test
    void aSocketHasFourPiecesAtMostHoweverLargeTheShare() {
        SlowChannel channel = new SlowChannel(new ServerMemory(new DirectMemory(PLENTY), PLENTY));
        channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[2_000_000]));
        assertThat(channel.withSocket()).isEqualTo(4 * PIECE);
    }

    @Test
    void whereManyAreSlowEachSocketHasLess() {
        ServerMemory fewPieces = new ServerMemory(new DirectMemory(2 * PIECE), PLENTY);
        long all = 0;
        for (int at = 0; at < 100; at++) {
            SlowChannel channel = new SlowChannel(fewPieces);
            channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[100_000]));
            all += channel.withSocket();
        }
        assertThat(all).isLessThan(3 * PIECE + 100 * 5000);
    }

    @Test
    void whatManySocketsAreHandedBeforeOneFlushStaysWithinTheShareAndIsFreedByTheirEnd() {
        List<SlowChannel> channels = new ArrayList<>();
        for (int at = 0; at < 100; at++) {
            channels.add(new SlowChannel(memory));
            channels.getLast().pipeline().write(Unpooled.wrappedBuffer(new byte[PIECE / 2]));
        }
        assertThat(channels.stream().mapToLong(SlowChannel::withSocket).sum()).isLessThanOrEqualTo(16 * PIECE);

        channels.forEach(channel -> channel.pipeline().close());
        channels.forEach(SlowChannel::runPendingTasks);
        assertThat(memory.direct.pieceBytes()).isEqualTo(PIECE);
    }

    @Test
    void aBurstOfWritesThatDidNotAskStaysWithinTheOverdraftAndOneMessage() {
        int buffered = 0;
        for (int at = 0; at < 100; at++) {
            ByteBuf answer = Unpooled.wrappedBuffer(new byte[1_000_000]);
            new SlowChannel(memory).pipeline().write(answer);
            buffered += answer.refCnt();
        }
        assertThat(buffered).isEqualTo(10 + 1);
    }

    @Test
    void aConnectionThatIsGivenUpStopsItsProducer() {
        for (int at = 0; at < 11; at++) holding(1, 1_000_000);
        SlowChannel channel = new SlowChannel(memory);
        ByteBuf dropped = Unpooled.wrappedBuffer(new byte[100_000]);
        channel.pipeline().write(dropped);
        assertThat(dropped.refCnt()).isZero();
        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.isWritable()).isFalse();
    }

    @Test
    void aNearlyFullOverdraftClosesTheClientsThatHaveStoppedAndNoneThatReads() {
        SlowChannel stopped = holding(4, 1_000_000);
        SlowChannel reading = holding(5, 1_000_000);
        for (int tick = 0; tick < 25; tick++) {
            reading.takes(PIECE / 2);
            ticker.tick();
        }
        assertThat(reading.staysOpen()).isTrue();
        assertThat(stopped.staysOpen()).isFalse();
        assertThat(evictions).singleElement().matches(eviction -> eviction.bytes() > 3_900_000);
    }

    @Test
    void dataThatAStreamCountsIsNotCountedAgainUntilTheStreamLetsGoOfIt() {
        SlowChannel channel = new SlowChannel(memory);
        WriteGate gate = channel.pipeline().get(WriteGate.class);
        ResponseBuffer stream = new ResponseBuffer(gate.account());
        stream.queue(200_000);
        channel.write(Unpooled.wrappedBuffer(new byte[200_000]));
        assertThat(memory.heap().used()).isEqualTo(200_000);

        stream.queue(-200_000);
        gate.count();
        assertThat(memory.heap().used()).isEqualTo(200_000);
    }

    /** A connection whose client reads none of these responses. */
    private SlowChannel holding(int responses, int bytes) {
        SlowChannel channel = new SlowChannel(memory);
        for (int at = 0; at < responses; at++) channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[bytes]));
        return channel;
    }
}
