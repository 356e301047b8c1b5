package io.binnacle.jsonapi;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * WebSocket framing (RFC 6455 §5): parses client frames, reassembles messages and builds server frames. Confined to one
 * event loop.
 */
final class WebSocketFrames implements HttpBody {

    private static final int CONTINUATION = 0;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int LAST = 0x80;
    private static final int MASKED = 0x80;
    private static final int HEAD_BYTES_MAX = 14;
    private static final int CONTROL_BYTES_MAX = 125;
    private static final int PROTOCOL_ERROR = 1002;
    private static final int TOO_BIG = 1009;

    private final int messageBytesMax;
    private final Consumer<Bytes> messages;
    private final Consumer<Bytes> replies;
    private final Runnable ended;
    private final IntPredicate holds;
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES_MAX);
    private ByteArrayOutputStream message = new ByteArrayOutputStream();
    private final ByteArrayOutputStream control = new ByteArrayOutputStream();
    private boolean inPayload;
    private boolean inMessage; // inside a fragmented message
    private int kind;
    private boolean last;
    private long payloadLeft;
    private long payloadAt;
    private final byte[] mask = new byte[4];
    private boolean over;

    /**
     * Takes the maximum message size. Data messages go to {@code messages}, and frames for the client to
     * {@code replies}. {@code ended} runs when the client closes the connection or violates the protocol.
     * {@code holds} accounts for an unfinished message, like {@link io.binnacle.rpc.HttpExchange#holds}.
     */
    WebSocketFrames(
            int messageBytesMax,
            Consumer<Bytes> messages,
            Consumer<Bytes> replies,
            Runnable ended,
            IntPredicate holds) {
        this.holds = holds;
        this.messageBytesMax = messageBytesMax;
        this.messages = messages;
        this.replies = replies;
        this.ended = ended;
    }

    @Override
    public void chunk(Bytes bytes) {
        int at = 0;
        while (at < bytes.length() && !over) {
            if (inPayload) {
                int length = (int) Math.min(payloadLeft, bytes.length() - at);
                payload(bytes.slice(at, at + length));
                at += length;
            } else {
                head.put(bytes.at(at++));
                head();
            }
            if (inPayload && payloadLeft == 0 && !over) frame();
        }
    }

    @Override
    public void end() {
        if (over) return;
        over = true;
        ended.run();
    }

    /** Parses the frame header once it is complete. */
    private void head() {
        int have = head.position();
        if (have < 2) return;
        if ((head.get(1) & MASKED) == 0) {
            breakOff(PROTOCOL_ERROR); // client frames must be masked
            return;
        }
        int lengthBits = head.get(1) & 0x7f;
        int lengthBytes = lengthBits == 127 ? 8 : lengthBits == 126 ? 2 : 0;
        if (have < 2 + lengthBytes + mask.length) return;
        long length = switch (lengthBytes) {
            case 8 -> head.getLong(2);
            case 2 -> head.getShort(2) & 0xffff;
            default -> lengthBits;
        };
        last = (head.get(0) & LAST) != 0;
        kind = head.get(0) & 0x0f;
        boolean reserved = (head.get(0) & 0x70) != 0;
        head.get(2 + lengthBytes, mask);
        head.clear();
        inPayload = true;
        payloadLeft = length;
        payloadAt = 0;
        boolean known = switch (kind) {
            case CONTINUATION -> inMessage;
            case TEXT, BINARY -> !inMessage;
            case CLOSE, PING, PONG -> last && length <= CONTROL_BYTES_MAX;
            default -> false;
        };
        if (!known || reserved || length < 0) {
            breakOff(PROTOCOL_ERROR);
        } else if (kind <= BINARY && length > messageBytesMax - message.size()) {
            breakOff(TOO_BIG);
        }
    }

    private void payload(Bytes bytes) {
        ByteArrayOutputStream target = kind <= BINARY ? message : control;
        for (int at = 0; at < bytes.length(); at++) target.write(bytes.at(at) ^ mask[(int) (payloadAt++ & 3)]);
        payloadLeft -= bytes.length();
        if (kind <= BINARY && !holds.test(bytes.length())) end();
    }

    private void frame() {
        inPayload = false;
        Bytes payload = Bytes.of(control.toByteArray());
        control.reset();
        switch (kind) {
            case PING -> replies.accept(frame(LAST | PONG, payload));
            // Echo the status code, if any, without the reason text.
            case CLOSE -> closeWith(payload.length() < 2 ? Bytes.EMPTY : payload.slice(0, 2));
            case PONG -> {}
            default -> {
                inMessage = !last;
                if (!last) return;
                Bytes whole = Bytes.of(message.toByteArray());
                dropMessage();
                messages.accept(whole);
            }
        }
    }

    /** Stops reading and frees an unfinished message. */
    void close() {
        over = true;
        dropMessage();
    }

    private void dropMessage() {
        var unused = holds.test(-message.size());
        message = new ByteArrayOutputStream();
    }

    private void breakOff(int status) {
        closeWith(Bytes.of(new byte[] {(byte) (status >>> 8), (byte) status}));
    }

    private void closeWith(Bytes status) {
        over = true;
        replies.accept(frame(LAST | CLOSE, status));
        ended.run();
    }

    /** Builds the frame of a text message of this length for the client, as far as {@code beginning} reaches. */
    static Bytes text(long length, Bytes beginning) {
        return frame(LAST | TEXT, length, beginning);
    }

    private static Bytes frame(int firstByte, Bytes payload) {
        return frame(firstByte, payload.length(), payload);
    }

    private static Bytes frame(int firstByte, long length, Bytes beginning) {
        ByteBuffer frame =
                ByteBuffer.allocate(HEAD_BYTES_MAX + beginning.length()).put((byte) firstByte);
        if (length <= CONTROL_BYTES_MAX) {
            frame.put((byte) length);
        } else if (length <= 0xffff) {
            frame.put((byte) 126).putShort((short) length);
        } else {
            frame.put((byte) 127).putLong(length);
        }
        frame.put(beginning.array(), beginning.offset(), beginning.length());
        return Bytes.of(frame.array(), 0, frame.position());
    }
}
