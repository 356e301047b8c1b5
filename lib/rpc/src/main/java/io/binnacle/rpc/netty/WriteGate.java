package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Gives a socket what is written to it a piece at a time. Netty copies all that is written out of the heap at once, and
 * that room is small: some hundred clients that do not read would fill it, and then nobody can be answered. So what a
 * client does not take yet stays here, as it came. Owned by the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is released with the connection
final class WriteGate extends ChannelDuplexHandler {

    private static final int WRITABILITY = 1; // the channel's flag that is this handler's

    private final Outflow outflow;
    private final ArrayDeque<Held> queue = new ArrayDeque<>(0);
    private long queuedBytes;
    private long othersBytes; // held elsewhere for this connection
    private long given; // to the socket and not known to be taken
    private boolean slow; // the socket did not take all; it tells when it has
    private boolean full;
    private boolean givenUp;
    private @Nullable ChannelHandlerContext context;

    private record Held(ByteBuf bytes, ChannelPromise promise) {}

    WriteGate(Outflow outflow) {
        this.outflow = outflow;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    /** What waits for this client on the heap. */
    long heldBytes() {
        return queuedBytes + othersBytes;
    }

    /** Counts further bytes that wait for this client in front of this handler. */
    void holdsBefore(long more) {
        long before = heldBytes();
        othersBytes += more;
        if (!givenUp) outflow.held(this, before, before + more);
    }

    private void queued(long more) {
        long before = heldBytes();
        queuedBytes += more;
        if (!givenUp) outflow.held(this, before, before + more);
    }

    /** Closes the connection soon; returns what it held. Nothing of it is in the account from now on. */
    long giveUp() {
        givenUp = true;
        // without the leave-taking of TLS, which would wait, too
        ChannelHandlerContext first = Check.present(context).pipeline().firstContext();
        first.executor().execute(() -> first.close()); // not from within a write
        return heldBytes();
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        int length = bytes.readableBytes();
        if (queue.isEmpty() && given + length <= outflow.pieceBytes()) {
            given += length;
            if (slow) outflow.inSockets(length);
            ctx.write(bytes, promise);
            return;
        }
        queue.add(new Held(bytes, promise));
        queued(length);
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
                outflow.inSockets(given);
                // Goes below TLS, for which an empty write is a record: it is taken once all before it is.
                ctx.pipeline()
                        .firstContext()
                        .writeAndFlush(Unpooled.EMPTY_BUFFER)
                        .addListener((ChannelFutureListener) done -> taken(ctx, done.isSuccess()));
                return;
            }
            given = 0;
            if (queue.isEmpty()) return;
            give(ctx);
            ctx.flush();
        }
    }

    private static long pending(ChannelHandlerContext ctx) {
        ChannelOutboundBuffer buffer = ctx.channel().unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes(); // null: closed, and all that is written fails
    }

    /** The socket has taken everything. */
    private void taken(ChannelHandlerContext ctx, boolean open) {
        outflow.inSockets(-given);
        given = 0;
        slow = false;
        if (!open || queue.isEmpty()) return;
        give(ctx);
        flush(ctx);
    }

    /** Gives the socket a piece of what waits. */
    private void give(ChannelHandlerContext ctx) {
        int room = outflow.pieceBytes();
        long before = queuedBytes;
        long left = queuedBytes;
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
        queued(left - before);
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
    }

    private void drop() {
        if (queue.isEmpty()) return;
        ClosedChannelException gone = new ClosedChannelException();
        queued(-queuedBytes);
        for (Held held = queue.poll(); held != null; held = queue.poll()) {
            held.bytes().release();
            held.promise().tryFailure(gone);
        }
    }
}
