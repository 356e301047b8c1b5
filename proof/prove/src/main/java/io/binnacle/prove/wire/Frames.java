package io.binnacle.prove.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Writes HTTP/2 by hand: frames as in RFC 9113 §4.1 and §6, and header fields as in RFC 7541 §6.2.2. */
public final class Frames {
    public static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RST_STREAM = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int WINDOW_UPDATE = 8;
    public static final int CONTINUATION = 9;

    public static final int END_STREAM = 1;
    public static final int END_HEADERS = 4;

    private Frames() {}

    public static void write(ByteArrayOutputStream out, int type, int flags, int stream, byte... payload) {
        ByteBuffer head = ByteBuffer.allocate(9).putInt((payload.length << 8) | type);
        out.writeBytes(head.put((byte) flags).putInt(stream).array());
        out.writeBytes(payload);
    }

    /** Writes a literal that is not indexed. Its name and its value must each be shorter than 127 bytes. */
    public static void field(ByteArrayOutputStream block, String name, String value) {
        String literal = "\0" + (char) name.length() + name + (char) value.length() + value;
        block.writeBytes(literal.getBytes(StandardCharsets.US_ASCII));
    }

    /** A message with the five bytes that gRPC puts before it. */
    public static byte[] grpc(byte[] message) {
        ByteBuffer framed = ByteBuffer.allocate(5 + message.length);
        return framed.put((byte) 0).putInt(message.length).put(message).array();
    }
}
