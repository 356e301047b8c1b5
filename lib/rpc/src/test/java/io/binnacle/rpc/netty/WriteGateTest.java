package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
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
    private static final int ENTRY_BYTES = 100; // Netty's accounting overhead per buffer
    private static final long PLENTY = 1L << 40;

    /** A channel whose socket accepts only as many bytes as the test allows. */
    private static final class SlowChannel extends EmbeddedChannel {
        private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
        private int room;

        SlowChannel(Outflow outflow) {
            super(new WriteGate(outflow));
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

        long withSocket() {
            return unsafe().outboundBuffer().totalPendingWriteBytes();
        }
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aSocketHasAPieceOfALongAnswerAndSendsAllInOrder() {
        SlowChannel channel = new SlowChannel(new Outflow(PLENTY, PLENTY));
        byte[] answer = random(2_000_000);
        channel.write(Unpooled.wrappedBuffer(answer, 0, 30));
        channel.write(Unpooled.wrappedBuffer(answer, 30, 1_000_000));
        ChannelFuture last =
                channel.writeAndFlush(Unpooled.wrappedBuffer(answer, 1_000_030, answer.length - 1_000_030));
        channel.runPendingTasks();

        assertThat(channel.withSocket()).isLessThanOrEqualTo(PIECE + 3 * ENTRY_BYTES);
        assertThat(channel.isWritable()).isFalse();
        for (int round = 0; channel.taken.size() < answer.length; round++) {
            assertThat(last.isDone()).isFalse();
            channel.takes(10_000 + 37 * round);
            assertThat(channel.withSocket()).isLessThanOrEqualTo(PIECE + 3 * ENTRY_BYTES);
        }
        assertThat(channel.taken.toByteArray()).isEqualTo(answer);
        assertThat(last.isSuccess()).isTrue();
        assertThat(channel.isWritable()).isTrue();
    }

    @Test
    void whereManyAreSlowEachSocketHasLess() {
        Outflow outflow = new Outflow(2 * PIECE, PLENTY);
        long all = 0;
        for (int at = 0; at < 100; at++) {
            SlowChannel channel = new SlowChannel(outflow);
            channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[1_000_000]));
            all += channel.withSocket();
        }
        assertThat(all).isLessThan(3 * PIECE + 100 * 5000);
    }

    @Test
    void whereAllHoldTooMuchWhoHoldsTheMostIsClosed() {
        Outflow outflow = new Outflow(PLENTY, 10_000_000);
        SlowChannel largest = new SlowChannel(outflow);
        largest.writeAndFlush(Unpooled.wrappedBuffer(new byte[5_000_000]));
        SlowChannel[] others = new SlowChannel[8];
        for (int at = 0; at < others.length; at++) {
            others[at] = new SlowChannel(outflow);
            others[at].writeAndFlush(Unpooled.wrappedBuffer(new byte[1_000_000]));
        }
        largest.runPendingTasks();

        assertThat(largest.isOpen()).isFalse();
        assertThat(others).allMatch(SlowChannel::isOpen);
    }

    @Test
    void aBurstWithinOneTurnOfTheLoopStaysNearTheLimit() {
        Outflow outflow = new Outflow(PLENTY, 10_000_000);
        List<Runnable> closings = new ArrayList<>();
        int buffered = 0;
        for (int at = 0; at < 100; at++) {
            SlowChannel channel = new SlowChannel(outflow);
            ByteBuf answer = Unpooled.wrappedBuffer(new byte[1_000_000 - at]); // the oldest is the largest
            channel.pipeline().write(answer);
            buffered += answer.refCnt();
            closings.add(channel::runPendingTasks);
        }
        assertThat(buffered).isEqualTo(12);

        closings.forEach(Runnable::run);
        SlowChannel later = new SlowChannel(outflow);
        later.writeAndFlush(Unpooled.wrappedBuffer(new byte[900_000]));
        later.runPendingTasks();
        assertThat(later.isOpen()).isTrue();
    }
}
