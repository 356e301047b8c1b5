package io.binnacle.rpc.netty;

import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.AbstractNioChannel;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;

/**
 * Feeds writes to the socket one chunk at a time. Netty immediately copies every write to direct memory, which is
 * scarce: a few hundred clients that do not read would exhaust it and block all responses. Data that a client is not
 * ready for therefore stays here, uncopied. Owned by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failed writes are released with the connection
final class WriteGate extends ChannelDuplexHandler {

    private static final long LOOK_MILLIS = 500;
    /** Our bit among the reasons for which Netty calls a channel unwritable. */
    private static final int EVICTED = 1;

    private final ServerMemory memory;
    private final Buffers.Account account;
    private final Channel channel;
    /** What it holds counts towards the channel's water marks. */
    private final CoalescingBufferQueue queue;

    private final ResponseBuffer output;
    private long given; // bytes that the socket may not have taken; counted at once, as a turn may write to thousands
    private boolean slow; // the socket has a backlog and notifies us when drained
    private boolean watching;

    WriteGate(Channel channel, ServerMemory memory, Buffers.Ticker ticker) {
        this.channel = channel;
        this.queue = new CoalescingBufferQueue(channel, 0, true);
        this.memory = memory;
        this.account = ticker.open(this::giveUp);
        this.output = new ResponseBuffer(account);
    }

    Buffers.Account account() {
        return account;
    }

    /** Counts this queue. On HTTP/1 it is the only one, and so also that of each response. */
    ResponseBuffer output() {
        return output;
    }

    /** HTTP/2's streams count their data until it has left this queue, so only the rest counts here. */
    void count() {
        count(queue.readableBytes());
    }

    private void count(long queuedBytes) {
        long streamsBytes = account.backlogBytes() - output.backlogBytes();
        output.queue(Math.max(0, queuedBytes - streamsBytes) - output.queuedBytes());
    }

    /** Schedules the connection to close, never from within a write. Runs on any loop. */
    private void giveUp() {
        long bytes = account.bytes();
        NettyLoop.submit(channel.eventLoop(), () -> {
            if (!channel.isOpen()) return;
            memory.evicted(channel, bytes);
            channel.pipeline().firstContext().close(); // skips the TLS shutdown, which would stall too
        });
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        int length = bytes.readableBytes();
        if (!account.isClosing() && queue.isEmpty() && given + length <= memory.direct.pieceBytes()) {
            countGiven(given + length);
            ctx.write(bytes, promise);
            return;
        }
        count((long) queue.readableBytes() + length);
        if (!account.isClosing()) {
            queue.add(bytes, promise);
            return;
        }
        bytes.release();
        queue.add(Unpooled.EMPTY_BUFFER, promise); // which fails when the connection closes
        // What is dropped reaches no water mark, and a producer that goes on would keep the loop from closing.
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        if (buffer != null) buffer.setUserDefinedWritability(EVICTED, false);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        ctx.flush();
        while (!slow) {
            countGiven(pending());
            if (given > 0) {
                slow = true;
                watchSocket(ctx);
                // An empty write completes once all earlier writes have. It bypasses TLS, which would turn it into a
                // record.
                ctx.pipeline()
                        .firstContext()
                        .writeAndFlush(Unpooled.EMPTY_BUFFER)
                        .addListener((ChannelFutureListener) done -> taken(ctx, done.isSuccess()));
                return;
            }
            if (!give(ctx)) return;
            ctx.flush();
        }
    }

    private void countGiven(long bytes) {
        if (bytes != given) memory.direct.inSockets(bytes - given);
        given = bytes;
    }

    /**
     * A socket asks for more only when a third of its buffer is free, which can take a slow client many seconds. So the
     * kernel is asked whether it is still sending or, without epoll, is offered more.
     */
    private void watchSocket(ChannelHandlerContext ctx) {
        if (watching) return;
        watching = true;
        Runnable look = () -> {
            watching = false;
            if (!slow || !ctx.channel().isOpen()) return;
            if (isSending(ctx)) account.progressed();
            watchSocket(ctx);
        };
        ctx.executor().schedule(look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static boolean isSending(ChannelHandlerContext ctx) {
        if (ctx.channel() instanceof EpollSocketChannel socket)
            return socket.tcpInfo().lastDataSent() < LOOK_MILLIS;
        if (!(ctx.channel().unsafe() instanceof AbstractNioChannel.NioUnsafe socket)) return false;
        ChannelOutboundBuffer buffer = socket.outboundBuffer();
        if (buffer == null || buffer.isEmpty()) return false;
        long before = buffer.totalPendingWriteBytes() - buffer.currentProgress();
        socket.forceFlush();
        return buffer.isEmpty() || buffer.totalPendingWriteBytes() - buffer.currentProgress() != before;
    }

    /** What the socket has been handed, and has not taken. */
    private long pending() {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer(); // null once closed, so that all writes fail
        return buffer == null ? 0 : buffer.totalPendingWriteBytes() - queue.readableBytes();
    }

    /** Called when the socket has drained. */
    private void taken(ChannelHandlerContext ctx, boolean open) {
        countGiven(0);
        slow = false;
        if (open) account.progressed();
        if (open && give(ctx)) flush(ctx);
    }

    /** Hands the socket the next chunk of queued data, if there is one. */
    private boolean give(ChannelHandlerContext ctx) {
        if (account.isClosing() || queue.isEmpty()) return false;
        ChannelPromise written = ctx.newPromise().addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        ctx.write(queue.remove(memory.direct.pieceBytes(), written), written);
        count();
        return true;
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        drop(ctx);
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        drop(ctx);
        account.close(); // the handlers behind this one were removed first
    }

    private void drop(ChannelHandlerContext ctx) {
        countGiven(0);
        if (!queue.isEmpty()) queue.releaseAndFailAll(ctx, new ClosedChannelException());
    }
}
