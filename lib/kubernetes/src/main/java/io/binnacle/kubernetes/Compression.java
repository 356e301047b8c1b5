package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Unwraps the frame in which an API server with {@code --storage-compression-config} stores an object. Any encryption
 * lies around the frame.
 *
 * <pre>
 * 4 bytes  a zero and "k8s"
 * 1 byte   the algorithm
 * 4 bytes  the CRC32C of all other bytes, little-endian
 * the rest with algorithm 0, the object; with 1, its length as a varint, and then the object in raw DEFLATE
 * </pre>
 */
public final class Compression {
    /** Kubernetes 1.38 neither compresses nor expands a longer object. */
    static final int PLAIN_BYTES_MAX = 1472 << 10;

    static final Bytes MAGIC = Bytes.utf8("\0k8s");

    private static final int ALGORITHM_AT = 4;
    private static final int CHECKSUM_AT = 5;
    private static final int BODY_AT = 9;
    private static final int LENGTH_BYTES_MAX = 3;

    private Compression() {}

    /** Whether a value begins as a frame does. */
    public static boolean isFramed(Bytes value) {
        return value.startsWith(MAGIC);
    }

    /** What a frame holds. Any other value, and a frame that cannot be read, is returned as it is. */
    public static Bytes unwrapIfReadable(Bytes value) {
        try {
            return unwrap(value);
        } catch (Undecodable unreadable) {
            return value;
        }
    }

    /** What a frame holds, or the value itself if it is no frame. */
    static Bytes unwrap(Bytes value) throws Undecodable {
        if (!isFramed(value)) return value;
        if (value.length() < BODY_AT || !matchesChecksum(value))
            throw new Undecodable("it is compressed, and its checksum is wrong");
        Bytes body = value.slice(BODY_AT, value.length());
        int algorithm = value.at(ALGORITHM_AT) & 0xff;
        return switch (algorithm) {
            case 0 -> body;
            case 1 -> expand(body);
            default -> throw new Undecodable("it is compressed with the unknown algorithm " + algorithm);
        };
    }

    private static boolean matchesChecksum(Bytes frame) {
        CRC32C crc = new CRC32C();
        crc.update(frame.array(), frame.offset(), CHECKSUM_AT);
        crc.update(frame.array(), frame.offset() + BODY_AT, frame.length() - BODY_AT);
        Bytes stated = frame.slice(CHECKSUM_AT, BODY_AT);
        return stated.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN).getInt() == (int) crc.getValue();
    }

    private static Bytes expand(Bytes body) throws Undecodable {
        int length = 0;
        for (int at = 0; at < Math.min(body.length(), LENGTH_BYTES_MAX); at++) {
            length |= (body.at(at) & 0x7f) << (7 * at);
            boolean last = body.at(at) >= 0;
            if (last && length <= PLAIN_BYTES_MAX) return inflate(body.slice(at + 1, body.length()), length);
        }
        throw new Undecodable("it is compressed, and states no length of up to " + PLAIN_BYTES_MAX + " bytes");
    }

    private static Bytes inflate(Bytes stream, int length) throws Undecodable {
        byte[] plain = new byte[length + 1]; // a stream that is too long fills the spare byte
        Inflater inflater = new Inflater(/* nowrap= */ true);
        try {
            inflater.setInput(stream.array(), stream.offset(), stream.length());
            if (inflater.inflate(plain) == length && inflater.finished() && inflater.getRemaining() == 0)
                return Bytes.of(plain, 0, length);
            throw new Undecodable("its compressed data does not have the stated length");
        } catch (DataFormatException malformed) {
            throw new Undecodable("its compressed data is malformed");
        } finally {
            inflater.end();
        }
    }
}
