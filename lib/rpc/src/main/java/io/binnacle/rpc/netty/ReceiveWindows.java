package io.binnacle.rpc.netty;

import static io.netty.handler.codec.http2.Http2CodecUtil.DEFAULT_WINDOW_SIZE;

import io.binnacle.rpc.Call;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;

/** Tells the client of one HTTP/2 connection how much it may send. Owned by the connection's loop. */
final class ReceiveWindows {

    /** The window that all streams share. It is refilled on arrival, so it costs no memory. */
    private static final int CONNECTION_BYTES = 16 << 20;
    /** A request that needs no turn still fits, with its prefix. */
    static final int NARROW_BYTES = Call.LARGE_BYTES + Deframer.PREFIX_BYTES;

    private final GrpcConnection connection;
    private boolean opened;
    private boolean narrow;

    ReceiveWindows(GrpcConnection connection) {
        this.connection = connection;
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

    /** Lets the client send the rest of a stream's only message at once. */
    void expect(Http2Stream stream, int messageBytes) {
        // Netty announces only an increase that at least doubles a window.
        if (narrow || messageBytes > DEFAULT_WINDOW_SIZE) widen(stream, Math.max(messageBytes, DEFAULT_WINDOW_SIZE));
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

    boolean isNarrow() {
        return narrow;
    }

    /** Sets whether the windows of all streams, open or future, are narrow or of the protocol's default size. */
    void narrow(boolean wanted) {
        ChannelHandlerContext ctx = connection.context();
        if (wanted == narrow || !ctx.channel().isActive()) return;
        narrow = wanted;
        Http2Settings settings = new Http2Settings().initialWindowSize(wanted ? NARROW_BYTES : DEFAULT_WINDOW_SIZE);
        var unused = connection.encoder().writeSettings(ctx, settings, ctx.newPromise());
        connection.touch();
    }

    /** Call when the client has applied new settings. A narrowed window may be used up, with no more data to come. */
    void refill() throws Http2Exception {
        connection.connection().forEachActiveStream(stream -> {
            controller().incrementWindowSize(stream, 0);
            return true;
        });
    }

    /** Enlarges a stream's window. */
    void widen(Http2Stream stream, int bytes) {
        try {
            controller().incrementWindowSize(stream, bytes);
            connection.touch();
        } catch (Http2Exception lost) {
            connection.onError(connection.context(), false, lost);
        }
    }
}
