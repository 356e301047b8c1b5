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
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Output for clients that do not read is buffered on the heap, within limits; only one chunk is handed to the socket.
 */
@SuppressWarnings("FutureReturnValueIgnored") // only the channel's state matters
class WriteGateTest {

    private static final int PIECE = 64 * 1024;
    private static final int ENTRY_BYTES = 100; // Netty's accounting overhead per buffer
    private static final long PLENTY = 1L << 40;

    private final List<BufferBudget.Eviction> evictions = new ArrayList<>();
    private long nowNanos;
    private long pausedNanos;
    private final BufferBudget budget = new BufferBudget(PLENTY, 10_000_000, () -> nowNanos);

    WriteGateTest() {
        budget.onEviction(evictions::add);
    }

    /** A channel whose socket accepts only as many bytes as the test allows. */
    private final class SlowChannel extends EmbeddedChannel {
        private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
        private int room;

        SlowChannel(BufferBudget budget) {
            super(new WriteGate(budget, 0, false, () -> nowNanos - pausedNanos));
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

        long withSocket() {
            return unsafe().outboundBuffer().totalPendingWriteBytes();
        }
    }

    @Test
    void aMessageThatIsProducedAsItIsReadKeepsItsRoomWhileItsQueueIsEmpty() {
        BufferBudget.Account account = budget.new Account(0, false, () -> nowNanos, () -> {});
        QueuedOutput output = new QueuedOutput(account);
        output.add(5 * PIECE);
        output.coming(1_000_000);
        output.add(-5 * PIECE);
        assertThat(account.bytes()).isEqualTo(5 * PIECE);

        output.coming(1000);
        assertThat(account.bytes()).isEqualTo(1000);
    }

    @Test
    void expectedResponsesDelayOnlyOtherExpectedOnes() {
        BufferBudget.Account writer = budget.new Account(0, false, () -> nowNanos, () -> {});
        BufferBudget.Account other = budget.new Account(0, false, () -> nowNanos, () -> {});
        writer.expects(8_000_000);
        nowNanos += 60_000_000_000L;
        assertThat(other.hasRoomToExpect(1_000_000, 0)).isFalse();
        assertThat(other.hasRoomFor(1_000_000, 0)).isTrue();
        assertThat(writer.hasRoomFor(1_000_000, 0)).isTrue();

        writer.expects(-8_000_000);
        assertThat(other.hasRoomToExpect(1_000_000, 0)).isTrue();
    }

    @Test
    void expectedResponsesCloseNobody() {
        BufferBudget.Account writer = budget.new Account(0, false, () -> nowNanos, () -> {});
        for (int write = 0; write < 100; write++) writer.expects(1_000_000);
        writer.add(100_000);

        assertThat(writer.closing()).isFalse();
        assertThat(budget.heap().used()).isEqualTo(100_000);
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aSocketHasAPieceOfALongAnswerAndSendsAllInOrder() {
        SlowChannel channel = new SlowChannel(budget);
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
        BufferBudget fewPieces = new BufferBudget(2 * PIECE, PLENTY, () -> 0);
        long all = 0;
        for (int at = 0; at < 100; at++) {
            SlowChannel channel = new SlowChannel(fewPieces);
            channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[1_000_000]));
            all += channel.withSocket();
        }
        assertThat(all).isLessThan(3 * PIECE + 100 * 5000);
    }

    @Test
    void theLargestConnectionIsClosedWhenTheBudgetIsExceeded() {
        SlowChannel largest = holding(5, 1_000_000);
        List<SlowChannel> others = new ArrayList<>();
        while (others.size() < 8) others.add(holding(1, 1_000_000));

        assertThat(largest.staysOpen()).isFalse();
        assertThat(others).allMatch(SlowChannel::staysOpen);
        assertThat(evictions).singleElement().matches(eviction -> eviction.bytes() > 4_900_000);
    }

    @Test
    void aMessageThatIsLargerThanTheBudgetClosesNoConnection() {
        SlowChannel almostAll = holding(9, 1_000_000);
        SlowChannel one = holding(1, 30_000_000);
        SlowChannel small = holding(1, 100_000);

        assertThat(List.of(almostAll, one, small)).allMatch(SlowChannel::staysOpen);
        assertThat(evictions).isEmpty();
    }

    @Test
    void aRequestThatArrivesInPiecesCountsAsOneMessage() {
        SlowChannel almostAll = holding(10, 1_000_000);
        WriteGate gate = new WriteGate(budget, 20_000_000, false, () -> nowNanos);
        EmbeddedChannel uploading = new EmbeddedChannel(gate);
        for (int piece = 0; piece < 200; piece++) gate.account().add(100_000);
        uploading.runPendingTasks();
        assertThat(uploading.isOpen()).isTrue();
        assertThat(almostAll.staysOpen()).isTrue();
    }

    @Test
    void stalledConnectionsAreClosedBeforeALargerOneThatIsNew() {
        List<SlowChannel> stalled = new ArrayList<>();
        while (stalled.size() < 20) stalled.add(holding(1, 500_000));
        nowNanos += TimeUnit.SECONDS.toNanos(3);
        SlowChannel fresh = holding(3, 1_000_000);

        assertThat(fresh.staysOpen()).isTrue();
        assertThat(stalled.stream().filter(channel -> !channel.staysOpen())).hasSizeBetween(2, 5);
    }

    private static boolean hasRoom(SlowChannel channel, long bytes, int waitedSeconds) {
        return channel.pipeline()
                .get(WriteGate.class)
                .account()
                .hasRoomFor(bytes, TimeUnit.SECONDS.toNanos(waitedSeconds));
    }

    @Test
    void sendersWaitForClientsThatReadButNotForStalledOnes() {
        SlowChannel other = new SlowChannel(budget);
        SlowChannel slow = holding(7, 1_000_000);
        assertThat(hasRoom(other, 30_000_000, 1)).isFalse();

        nowNanos += TimeUnit.SECONDS.toNanos(3);
        assertThat(hasRoom(other, 30_000_000, 0)).isTrue();
        assertThat(hasRoom(slow, 30_000_000, 1)).as("the stalled one itself").isFalse();

        nowNanos += TimeUnit.SECONDS.toNanos(3);
        slow.takes(1_000_000);
        assertThat(hasRoom(other, 30_000_000, 0)).isFalse();
        slow.takes(5_000_000);
        assertThat(hasRoom(other, 30_000_000, 0)).isTrue();
    }

    @Test
    void aPauseOfTheLoopIsNoStallOfItsClient() {
        SlowChannel other = new SlowChannel(budget);
        holding(7, 1_000_000);
        pausedNanos = TimeUnit.SECONDS.toNanos(60);
        nowNanos += pausedNanos + TimeUnit.MILLISECONDS.toNanos(1900);
        assertThat(hasRoom(other, 30_000_000, 0)).isFalse();

        nowNanos += TimeUnit.MILLISECONDS.toNanos(100);
        assertThat(hasRoom(other, 30_000_000, 0)).isTrue();
    }

    @Test
    void aBacklogHoldsUpItsOwnClientFirstAndSmallMessagesLast() {
        SlowChannel other = new SlowChannel(budget);
        SlowChannel greedy = holding(3, 1_000_000);
        assertThat(hasRoom(greedy, 200_000, 0)).isFalse();
        assertThat(hasRoom(greedy, 5_000, 0)).isTrue();
        assertThat(hasRoom(other, 200_000, 0)).isTrue();
        assertThat(hasRoom(other, 1_000_000, 0)).isFalse();
        assertThat(hasRoom(other, 1_000_000, 1)).isTrue();

        holding(4, 1_000_000);
        assertThat(hasRoom(other, 200_000, 1)).isFalse();
        assertThat(hasRoom(other, 5_000, 0)).isTrue();
        assertThat(hasRoom(other, 200_000, 11)).isTrue();
    }

    @Test
    void aClientThatHasPausedOneStreamIsServedOnAnotherBesideStalledClients() {
        holding(7, 1_000_000);
        SlowChannel paused = holding(1, 300_000);
        nowNanos += TimeUnit.SECONDS.toNanos(3);

        assertThat(hasRoom(paused, 100_000, 0)).isFalse();
        assertThat(hasRoom(paused, 100_000, 1)).isTrue();
    }

    @Test
    void aBurstWithinOneTurnOfTheLoopStaysNearTheLimit() {
        List<Runnable> closings = new ArrayList<>();
        int buffered = 0;
        for (int at = 0; at < 100; at++) {
            SlowChannel channel = new SlowChannel(budget);
            ByteBuf answer = Unpooled.wrappedBuffer(new byte[1_000_000 - at]); // the oldest is the largest
            channel.pipeline().write(answer);
            buffered += answer.refCnt();
            closings.add(channel::runPendingTasks);
        }
        assertThat(buffered).isEqualTo(12 + 2); // the limit with its margin, the largest message and the newest

        closings.forEach(Runnable::run);
        assertThat(holding(1, 900_000).staysOpen()).isTrue();
    }

    /** A connection whose client reads none of these responses. */
    private SlowChannel holding(int responses, int bytes) {
        SlowChannel channel = new SlowChannel(budget);
        for (int at = 0; at < responses; at++) channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[bytes]));
        return channel;
    }
}
