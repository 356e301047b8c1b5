package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.epoll.EpollSocketChannel;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Feeds writes to the socket one chunk at a time. Netty immediately copies every write to direct memory, which is
 * scarce: a few hundred clients that do not read would exhaust it and block all responses. Data that a client is not
 * ready for therefore stays here, uncopied. Owned by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failed writes are released with the connection
final class WriteGate extends ChannelDuplexHandler {

    private static final int WRITABILITY = 1; // this handler's writability flag on the channel
    private static final int DATA_BYTES_MIN = 1024; // less may be a ping's answer, which passes a shut window
    private static final int LOOK_MILLIS = 500;

    private final BufferBudget budget;
    private final BufferBudget.Account account;
    private final ArrayDeque<Held> queue = new ArrayDeque<>(0);
    private final QueuedOutput queued;
    private long given; // bytes handed to the socket and possibly still pending
    private boolean slow; // the socket has a backlog and notifies us when drained
    private boolean watching;
    private boolean full;
    private @Nullable ChannelHandlerContext context;

    private record Held(ByteBuf bytes, ChannelPromise promise) {}

    WriteGate(BufferBudget budget, int requestBytesMax, boolean peer, LongSupplier loopNanos) {
        this.budget = budget;
        this.account = budget.new Account(requestBytesMax, peer, loopNanos, this::giveUp);
        this.queued = new QueuedOutput(account);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    BufferBudget.Account account() {
        return account;
    }

    /** See {@link QueuedOutput#coming}. */
    void coming(long bytes) {
        queued.coming(bytes);
    }

    /** Schedules the connection to close, never from within a write. Runs on any loop. */
    private void giveUp() {
        ChannelHandlerContext own = Check.present(context);
        long bytes = account.bytes();
        NettyLoop.submit(own.executor(), () -> {
            if (!own.channel().isOpen()) return;
            budget.evicted(own.channel(), bytes);
            own.pipeline().firstContext().close(); // skips the TLS shutdown, which would stall too
        });
    }

    /** Whether the connection is being closed to free memory, so that nothing more may be buffered for it. */
    boolean givenUp() {
        return account.closing();
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        int length = bytes.readableBytes();
        if (!givenUp() && queue.isEmpty() && given + length <= budget.pieceBytes()) {
            given += length;
            if (length >= DATA_BYTES_MIN) account.progressed();
            if (slow) budget.inSockets(length);
            ctx.write(bytes, promise);
            return;
        }
        queued.add(length);
        boolean dropped = givenUp();
        if (dropped) bytes.release(); // the promise fails when the connection closes
        queue.add(new Held(dropped ? Unpooled.EMPTY_BUFFER : bytes, promise));
        if (!full && queued.bytes() >= RpcConfig.SOCKET_BYTES_HIGH) writable(ctx, false);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        ctx.flush();
        while (!slow) {
            long pending = pending(ctx);
            if (pending > 0) {
                slow = true;
                given = pending;
                budget.inSockets(given);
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
     * A socket takes more only when a third of its buffer is free, which can take a slow client many seconds. So the
     * kernel is asked whether it is still sending.
     */
    private void watchSocket(ChannelHandlerContext ctx) {
        if (watching || !(ctx.channel() instanceof EpollSocketChannel socket)) return;
        watching = true;
        Runnable look = () -> {
            watching = false;
            if (!slow || !socket.isOpen()) return;
            if (socket.tcpInfo().lastDataSent() < LOOK_MILLIS) account.progressed();
            watchSocket(ctx);
        };
        ctx.executor().schedule(look, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static long pending(ChannelHandlerContext ctx) {
        ChannelOutboundBuffer buffer = ctx.channel().unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes(); // null: closed, so all writes fail
    }

    /** Called when the socket has drained. */
    private void taken(ChannelHandlerContext ctx, boolean open) {
        budget.inSockets(-given);
        given = 0;
        slow = false;
        if (!open || givenUp() || queue.isEmpty()) return;
        give(ctx);
        flush(ctx);
    }

    /** Hands the socket the next chunk of queued data. */
    private void give(ChannelHandlerContext ctx) {
        int room = budget.pieceBytes();
        long before = queued.bytes();
        long left = queued.bytes();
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
            left -= length;
            given += length;
        }
        queued.add(left - before);
        if (full && queued.bytes() <= RpcConfig.SOCKET_BYTES_LOW) writable(ctx, true);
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
        account.release(); // the handlers behind this one were removed first
    }

    private void drop() {
        if (queue.isEmpty()) return;
        ClosedChannelException gone = new ClosedChannelException();
        queued.add(-queued.bytes());
        for (Held held = queue.poll(); held != null; held = queue.poll()) {
            held.bytes().release();
            held.promise().tryFailure(gone);
        }
    }
}
