package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.flow.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/** Sends one call's messages and tracks how many bytes are queued for the client. Owned by the call's loop. */
final class CallOutput {

    private static final int COPY_BYTES_MAX = 4096; // shorter messages share one buffer with their prefix

    private final GrpcCall call;
    private final GrpcConnection connection;
    private final Http2Stream stream;
    private final boolean gzip;
    private final boolean unary;
    private final ResponseBuffer queued; // handed to the connection, not yet to the socket
    private boolean refill; // not writable; the service is waiting to be notified
    private @Nullable MessageBody body; // the message that is being pulled
    private long bodyLeft;

    CallOutput(GrpcCall call, GrpcConnection connection, Http2Stream stream, boolean gzip, boolean unary) {
        this.call = call;
        this.connection = connection;
        this.stream = stream;
        this.gzip = gzip;
        this.unary = unary;
        this.queued = new ResponseBuffer(connection.account());
    }

    /** See {@link io.binnacle.rpc.Call#admits}. */
    boolean admits(long bytes, Runnable again) {
        return queued.admits(bytes, call.loop(), again);
    }

    /** See {@link ResponseBuffer#moved}. */
    void moved() {
        queued.moved();
    }

    /** Call when the call has ended. */
    void cancel() {
        queued.cancel();
    }

    /** Sends a whole message. */
    void send(Bytes message) {
        Check.that(body == null, "message sent while the previous one is still being pulled");
        Bytes payload = gzip ? Gzip.compress(message) : message;
        int length = payload.length();
        boolean small = length <= COPY_BYTES_MAX;
        ByteBuf buffer = Unpooled.buffer(5 + (small ? length : 0));
        buffer.writeByte(gzip ? 1 : 0).writeInt(length);
        if (small) buffer.writeBytes(payload.array(), payload.offset(), length);
        write(buffer);
        if (!small) write(payload);
        queued.sent();
    }

    /** Takes ownership of a message of known length, to be pulled in chunks. Call {@link #begin} next. */
    void take(long length, MessageBody source) {
        Check.that(body == null, "message sent while the previous one is still being pulled");
        body = source;
        bodyLeft = length;
    }

    /** Starts sending the pending message body. */
    void begin() {
        // Sent uncompressed: flag 0 is allowed in a gzip call, and the compressed length is unknown until the whole
        // message is available.
        ByteBuf prefix = Unpooled.buffer(5);
        prefix.writeByte(0).writeInt((int) bodyLeft);
        write(prefix);
        pull();
        queued.sent();
    }

    /** Whether a message is still being pulled. */
    boolean pulls() {
        return body != null;
    }

    /** Pulls chunks of the message while the queue has space. */
    void pull() {
        MessageBody source = body;
        if (source == null) return;
        int high = RpcConfig.QUEUE_BYTES_HIGH;
        while (bodyLeft > 0 && queued.queuedBytes() < high && !connection.givenUp()) {
            int bytesMax = (int) Math.min(bodyLeft, RpcConfig.QUEUE_BYTES_LOW);
            Bytes piece;
            try {
                piece = source.next(bytesMax);
            } catch (RuntimeException | Error failed) { // per MessageBody, the client gets the reason
                call.report(failed);
                call.fail(new Status(Code.INTERNAL, String.valueOf(failed.getMessage())));
                return;
            }
            if (piece.isEmpty() || piece.length() > bytesMax) {
                call.fail(new Status(Code.INTERNAL, "message body does not match its declared length"));
                return;
            }
            bodyLeft -= piece.length();
            write(piece);
        }
        if (bodyLeft > 0) {
            if (body != null) queued.produce(bodyLeft, source.heldBytes());
            if (connection.givenUp()) close();
            return;
        }
        close();
        call.pulled();
    }

    /** Releases the message being pulled. */
    void close() {
        MessageBody source = body;
        body = null;
        if (source == null) return;
        queued.produce(0, 0);
        try {
            source.close();
        } catch (RuntimeException | Error thrown) { // the body is no longer needed
            call.report(thrown);
        }
    }

    private void write(Bytes payload) {
        write(Unpooled.wrappedBuffer(payload.array(), payload.offset(), payload.length()));
    }

    private void write(ByteBuf buffer) {
        ChannelPromise written = connection.promise();
        if (!unary || buffer.readableBytes() > COPY_BYTES_MAX) {
            int bytes = buffer.readableBytes();
            queued.queue(bytes);
            if (queued.queuedBytes() >= RpcConfig.QUEUE_BYTES_HIGH) refill = true;
            written.addListener((ChannelFutureListener) unused -> drained(bytes));
        }
        connection.writeData(stream, buffer, false, written);
    }

    private void drained(int bytes) {
        queued.queue(-bytes);
        if (refill && queued.queuedBytes() <= RpcConfig.QUEUE_BYTES_LOW && !call.gone()) {
            refill = false;
            // not from within a write
            if (pulls()) {
                call.loop().giveWay(call::resume);
            } else {
                call.loop().execute(call::resume);
            }
        }
    }

    /** Whether the client can accept more data; see {@link io.binnacle.rpc.Call#writable}. */
    boolean writable() {
        if (queued.queuedBytes() >= RpcConfig.QUEUE_BYTES_HIGH || body != null || connection.givenUp()) {
            refill = true;
            return false;
        }
        return !refill;
    }
}
