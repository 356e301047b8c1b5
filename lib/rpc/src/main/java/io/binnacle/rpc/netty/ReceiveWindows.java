package io.binnacle.rpc.netty;

import static io.netty.handler.codec.http2.Http2CodecUtil.DEFAULT_WINDOW_SIZE;

import io.binnacle.base.SharedBudget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.RequestBuffer;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * Tells the client of one HTTP/2 connection how much it may send.
 *
 * <ul>
 *   <li>A request that has its permit gets a window for all of it.
 *   <li>While one waits, the windows of all streams are narrow, so that the others stay in the client. The socket is
 *       still read, since it also carries renewals of leases.
 *   <li>The client hears of that after at most one window of the connection, so this bounds its overdraft. The windows
 *       grow to what it has had under way at once, as long as the overdraft could cover those of all connections.
 * </ul>
 *
 * Owned by the connection's loop.
 */
final class ReceiveWindows {

    /** The window that all streams share. It is refilled on arrival, so that no stream holds up another. */
    private static final int CONNECTION_BYTES = 1 << 20;
    /** The most that this becomes, as in etcd. */
    private static final int WIDE_BYTES_MAX = 16 << 20;
    /** A small request still fits, with its prefix. */
    private static final int NARROW_BYTES = Buffers.SMALL_BYTES - 1 + Deframer.PREFIX_BYTES;

    private final GrpcConnection connection;
    private final Buffers.Account account;
    private boolean opened;
    private int waiting;
    /** Twice the streams' window once that has grown, and otherwise 0. It is taken from the overdraft. */
    private int wideBytes;

    private int announcedBytes = DEFAULT_WINDOW_SIZE;

    ReceiveWindows(GrpcConnection connection, Buffers.Account account) {
        this.connection = connection;
        this.account = account;
    }

    private Http2LocalFlowController controller() {
        return connection.connection().local().flowController();
    }

    /** Call for each frame of data. The first one opens the shared window. */
    void dataArrives() {
        if (opened) return;
        opened = true;
        widen(connection.connection().connectionStream(), CONNECTION_BYTES - DEFAULT_WINDOW_SIZE);
    }

    /** As {@link RequestBuffer#reserve}, and sets the windows accordingly. */
    boolean reserve(RequestBuffer request, int lengthBytes, Loop loop, Runnable then) {
        if (lengthBytes < Buffers.SMALL_BYTES) return true;
        boolean granted = request.reserve(lengthBytes, loop, () -> {
            waiting--;
            announce();
            then.run();
        });
        if (!granted) waiting++;
        announce();
        return granted;
    }

    /** Call after a frame of a request. A client that sends the request again finds narrow windows. */
    void refuseIfStrained(Http2Stream stream, RequestBuffer request) {
        if (request.overdraws() && account.buffers().isStrained()) connection.reset(stream, Http2Error.REFUSED_STREAM);
    }

    private void announce() {
        ChannelHandlerContext ctx = connection.context();
        if (!ctx.channel().isActive()) return;
        if (waiting == 0) grow(account.requestBytes());
        int bytes = waiting > 0 ? NARROW_BYTES : streamBytes();
        if (bytes == announcedBytes) return;
        announcedBytes = bytes;
        Http2Settings settings = new Http2Settings().initialWindowSize(bytes);
        var unused = connection.encoder().writeSettings(ctx, settings, ctx.newPromise());
        connection.touch();
    }

    /** Netty refills the connection's window when half of it is used, so only half is certain to be free. */
    private int streamBytes() {
        return Math.max(DEFAULT_WINDOW_SIZE, wideBytes / 2);
    }

    /** It leaves as much again, for the connections that need less. */
    private void grow(long neededBytes) {
        if (neededBytes <= streamBytes()) return;
        int bytes = (int) Math.min(4 * Long.highestOneBit(neededBytes - 1), WIDE_BYTES_MAX);
        int more = bytes - wideBytes;
        SharedBudget windows = account.buffers().windows();
        if (more == 0 || !windows.tryTake((long) more + bytes)) return;
        windows.give(bytes);
        connection.context().channel().closeFuture().addListener(unused -> windows.give(more));
        int shared = bytes - Math.max(wideBytes, CONNECTION_BYTES);
        if (shared > 0) widen(connection.connection().connectionStream(), shared);
        wideBytes = bytes;
    }

    /** Lets the client send the rest of a request that has its permit, even if the windows are narrowed meanwhile. */
    void expect(Http2Stream stream, int lengthBytes) {
        // Netty announces only an increase that at least doubles a window.
        if (lengthBytes >= Buffers.SMALL_BYTES) widen(stream, Math.max(lengthBytes, DEFAULT_WINDOW_SIZE));
    }

    /** Returns the bytes of a buffered message to the stream's window. */
    void consumed(Http2Stream stream, int bytes) {
        if (stream.state() == Http2Stream.State.CLOSED) return; // the controller has returned them
        try {
            if (controller().consumeBytes(stream, bytes)) connection.touch();
        } catch (Http2Exception lost) {
            connection.onError(connection.context(), false, lost);
        }
    }

    /** Call when the client has applied new settings. A narrowed window may be used up, with no more data to come. */
    void refill() throws Http2Exception {
        connection.connection().forEachActiveStream(stream -> {
            controller().incrementWindowSize(stream, 0);
            return true;
        });
    }

    private void widen(Http2Stream stream, int bytes) {
        try {
            controller().incrementWindowSize(stream, bytes);
            connection.touch();
        } catch (Http2Exception lost) {
            connection.onError(connection.context(), false, lost);
        }
    }
}
