package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.AbstractNioChannel;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Feeds writes to the socket one chunk at a time. Netty immediately copies every write to direct memory, which is
 * scarce: a few hundred clients that do not read would exhaust it and block all responses. Data that a client is not
 * ready for therefore stays here, uncopied. Owned by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failed writes are released with the connection
final class WriteGate extends ChannelDuplexHandler {

    private static final int WRITABILITY = 1; // this handler's writability flag on the channel
    private static final long LOOK_MILLIS = 500;

    private final ServerMemory memory;
    private final DirectMemory direct;
    private final Buffers.Account account;
    private final ArrayDeque<Held> queue = new ArrayDeque<>(0);
    private final ResponseBuffer output;
    private long queuedBytes;
    private long given; // bytes handed to the socket and possibly still pending
    private boolean slow; // the socket has a backlog and notifies us when drained
    private boolean watching;
    private boolean full;
    private @Nullable ChannelHandlerContext context;

    private record Held(ByteBuf bytes, ChannelPromise promise) {}

    WriteGate(ServerMemory memory, Buffers.Ticker ticker) {
        this.memory = memory;
        this.direct = memory.direct;
        this.account = ticker.open(this::giveUp);
        this.output = new ResponseBuffer(account);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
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
        long streamsBytes = account.backlogBytes() - output.backlogBytes();
        output.queue(Math.max(0, queuedBytes - streamsBytes) - output.queuedBytes());
    }

    /** Schedules the connection to close, never from within a write. Runs on any loop. */
    private void giveUp() {
        ChannelHandlerContext own = Check.present(context);
        long bytes = account.bytes();
        NettyLoop.submit(own.executor(), () -> {
            if (!own.channel().isOpen()) return;
            memory.evicted(own.channel(), bytes);
            own.pipeline().firstContext().close(); // skips the TLS shutdown, which would stall too
        });
    }

    /** Whether the connection is being closed to free memory, so that nothing more may be buffered for it. */
    boolean givenUp() {
        return account.isClosing();
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        int length = bytes.readableBytes();
        if (!givenUp() && queue.isEmpty() && given + length <= direct.pieceBytes()) {
            given += length;
            if (slow) direct.inSockets(length);
            ctx.write(bytes, promise);
            return;
        }
        queuedBytes += length;
        count();
        boolean dropped = givenUp();
        if (dropped) bytes.release(); // the promise fails when the connection closes
        queue.add(new Held(dropped ? Unpooled.EMPTY_BUFFER : bytes, promise));
        if (!full && queuedBytes >= RpcConfig.SOCKET_BYTES_HIGH) writable(ctx, false);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        ctx.flush();
        while (!slow) {
            long pending = pending(ctx);
            if (pending > 0) {
                slow = true;
                given = pending;
                direct.inSockets(given);
                watchSocket(ctx);
                // An empty write completes once all earlier writes have. It bypasses TLS, which would turn it into a
                // record.
                ctx.pipeline()
                        .firstContext()
                        .writeAndFlush(Unpooled.EMPTY_BUFFER)
                        .addListener((ChannelFutureListener) done -> taken(ctx, done.isSuccess()));
                return;
            }
            given = 0;
            if (givenUp() || queue.isEmpty()) return;
            give(ctx);
            ctx.flush();
        }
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

    private static long pending(ChannelHandlerContext ctx) {
        ChannelOutboundBuffer buffer = ctx.channel().unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes(); // null: closed, so all writes fail
    }

    /** Called when the socket has drained. */
    private void taken(ChannelHandlerContext ctx, boolean open) {
        direct.inSockets(-given);
        given = 0;
        slow = false;
        if (open) account.progressed();
        if (!open || givenUp() || queue.isEmpty()) return;
        give(ctx);
        flush(ctx);
    }

    /** Hands the socket the next chunk of queued data. */
    private void give(ChannelHandlerContext ctx) {
        int room = direct.pieceBytes();
        for (Held first = queue.peek(); first != null && room > 0; first = queue.peek()) {
            int length = first.bytes().readableBytes();
            if (length <= room) {
                queue.poll();
                ctx.write(first.bytes(), first.promise());
            } else {
                length = room;
                ctx.write(first.bytes().readRetainedSlice(length)).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            }
            room -= length;
            queuedBytes -= length;
            given += length;
        }
        count();
        if (full && queuedBytes <= RpcConfig.SOCKET_BYTES_LOW) writable(ctx, true);
    }

    private void writable(ChannelHandlerContext ctx, boolean now) {
        full = !now;
        ChannelOutboundBuffer buffer = ctx.channel().unsafe().outboundBuffer();
        if (buffer != null) buffer.setUserDefinedWritability(WRITABILITY, now);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        drop();
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        drop();
        account.close(); // the handlers behind this one were removed first
    }

    private void drop() {
        if (queue.isEmpty()) return;
        ClosedChannelException gone = new ClosedChannelException();
        queuedBytes = 0;
        for (Held held = queue.poll(); held != null; held = queue.poll()) {
            held.bytes().release();
            held.promise().tryFailure(gone);
        }
    }
}
