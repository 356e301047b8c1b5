package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits one call's data into messages, each with a five-byte prefix (one flag byte and a four-byte big-endian length).
 * Data for messages that have not been requested is buffered and not returned to the client's flow control window, so
 * at most one window is buffered. A message contained in one frame is copied once, straight from the network buffer
 * into its own array. Owned by the call's loop.
 */
final class Deframer {

    static final int PREFIX_BYTES = 5;

    private static final int FIRST_ARRAY_BYTES = 64 * 1024; // the most allocated for a length that has no permit
    /** An array just over a power of two would occupy twice its size in the collector's regions. */
    private static final int ARRAY_HEADER_BYTES = 32;

    private final GrpcCall call;
    private final int bytesMax;
    private final boolean gzip;
    private final boolean single;
    private final byte[] prefix = new byte[PREFIX_BYTES];
    private int prefixFilled;
    private byte @Nullable [] message; // null: between messages
    private boolean declared; // the prefix has been read, but no array made
    private int messageLength;
    private int messageFilled;
    private int requested;
    private final ArrayDeque<ByteBuf> held = new ArrayDeque<>(0); // unparsed, heap copies
    private int heldBytes; // total size of those copies
    private boolean endSeen;
    private boolean stopped; // nothing more is delivered
    private boolean busy; // parsing; the call may ask for more reentrantly

    Deframer(GrpcCall call, int bytesMax, boolean gzip, boolean single) {
        this.call = call;
        this.bytesMax = bytesMax;
        this.gzip = gzip;
        this.single = single;
        this.requested = single ? 1 : 0;
    }

    /** Stops delivery and discards buffered data. */
    void stop() {
        stopped = true;
        message = null;
        int bytes = 0;
        for (ByteBuf buffer = held.poll(); buffer != null; buffer = held.poll()) bytes += buffer.readableBytes();
        heldBytes = 0;
        report();
        if (bytes > 0) call.consumed(bytes);
    }

    /** The bytes that have come and are not read yet. */
    int heldBytes() {
        return heldBytes;
    }

    private void report() {
        byte[] begun = message;
        call.holds(heldBytes + (begun == null ? 0 : begun.length));
    }

    void request(int messages) {
        requested = (int) Math.min(Integer.MAX_VALUE, (long) requested + messages);
        if (busy) return;
        resume();
        report();
    }

    /**
     * Processes the data of a frame.
     *
     * @return the number of bytes consumed; the rest are reported to {@link GrpcCall#consumed} later
     */
    int data(ByteBuf data, boolean end) {
        int length = data.readableBytes();
        endSeen |= end;
        if (stopped) return length;
        if (held.isEmpty()) parse(data);
        int left = stopped ? 0 : data.readableBytes();
        if (left > 0) {
            byte[] copy = new byte[left];
            data.readBytes(copy);
            held.add(Unpooled.wrappedBuffer(copy));
            heldBytes += left;
        }
        if (endSeen) resume();
        report();
        return length - left;
    }

    private void resume() {
        while (!stopped && !busy) {
            ByteBuf first = held.peek();
            if (first == null) break;
            int before = first.readableBytes();
            parse(first);
            int left = first.readableBytes();
            if (stopped) return; // stop() has released the buffered data
            if (left == 0) {
                held.poll();
                heldBytes -= first.capacity();
            }
            if (left < before) call.consumed(before - left);
            if (left > 0) return; // no more messages requested
        }
        if (endSeen && !stopped && !busy && held.isEmpty()) end();
    }

    private void end() {
        if (message != null || declared) {
            broken(new Status(Code.UNKNOWN, "unexpected EOF"));
        } else if (prefixFilled > 0 || single) {
            broken(new Status(Code.UNKNOWN, "EOF"));
        } else {
            stopped = true;
            call.inboundEnd();
        }
    }

    private void parse(ByteBuf in) {
        busy = true;
        while (!stopped && in.isReadable() && requested > 0) {
            if (message == null && !declared && !begin(in)) break;
            fill(in);
        }
        busy = false;
    }

    /** Reads the prefix; true if a message has begun and may be read. */
    private boolean begin(ByteBuf in) {
        int take = Math.min(PREFIX_BYTES - prefixFilled, in.readableBytes());
        in.readBytes(prefix, prefixFilled, take);
        prefixFilled += take;
        if (prefixFilled < PREFIX_BYTES) return false;
        int flag = prefix[0] & 0xff;
        long length = ((prefix[1] & 0xffL) << 24)
                | ((prefix[2] & 0xff) << 16)
                | ((prefix[3] & 0xff) << 8)
                | (prefix[4] & 0xff);
        if (flag > 1) return refuse(Code.INTERNAL, "grpc: received unexpected payload format " + flag);
        if (length > bytesMax) {
            return refuse(
                    Code.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (" + length + " vs. " + bytesMax + ")");
        }
        prefixFilled = 0;
        messageLength = (int) length;
        messageFilled = 0;
        declared = true;
        if (single) {
            requested = 0;
            call.expects(messageLength, flag == 1, messageLength <= in.readableBytes());
        }
        return requested > 0 && !stopped;
    }

    private boolean refuse(Code code, String message) {
        broken(new Status(code, message));
        return false;
    }

    private void fill(ByteBuf in) {
        byte[] array = message;
        if (array == null) {
            array = new byte[single ? messageLength : Math.min(messageLength, FIRST_ARRAY_BYTES)];
            message = array;
            declared = false;
        }
        int take = Math.min(messageLength - messageFilled, in.readableBytes());
        if (messageFilled + take > array.length) {
            int room = (int)
                    Math.min(messageLength, Math.max(2L * array.length - ARRAY_HEADER_BYTES, messageFilled + take));
            array = Arrays.copyOf(array, room);
            message = array;
        }
        in.readBytes(array, messageFilled, take);
        messageFilled += take;
        if (messageFilled < messageLength) return;
        message = null;
        requested--;
        deliver(Bytes.of(array, 0, messageLength));
    }

    private void deliver(Bytes payload) {
        Bytes whole = payload;
        if (prefix[0] == 1) {
            if (!gzip) {
                broken(new Status(Code.INTERNAL, "grpc: compressed flag set with identity or empty encoding"));
                return;
            }
            try {
                whole = Gzip.expand(payload, bytesMax);
            } catch (IOException notGzip) {
                broken(new Status(Code.INTERNAL, "grpc: failed to decompress the message: " + notGzip.getMessage()));
                return;
            }
            if (whole.length() > bytesMax) {
                broken(new Status(
                        Code.RESOURCE_EXHAUSTED,
                        "grpc: received message after decompression larger than max " + bytesMax));
                return;
            }
        }
        if (single) stop(); // any further data is ignored
        call.message(whole);
    }

    private void broken(Status why) {
        stop();
        call.fail(why);
    }
}
