package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import java.util.Arrays;

/**
 * Accumulates a requested number of bytes from chunks. Data within a single chunk is not copied, and memory grows with
 * the bytes received rather than the declared length.
 */
final class Gather {

    private Bytes piece = Bytes.EMPTY;
    private int at;
    private byte[] collected = Bytes.EMPTY.array();
    private int have;

    /** Supplies the next chunk. The previous one must be fully consumed. */
    void give(Bytes next) {
        piece = next;
        at = 0;
    }

    /** Whether the current chunk has bytes left. */
    boolean more() {
        return at < piece.length();
    }

    /** Reads one byte, 0 to 255, which must be available. */
    int single() {
        return piece.at(at++) & 0xff;
    }

    /** Whether this many bytes are available. If not, the rest of the chunk is buffered. */
    boolean has(int wanted) {
        int left = piece.length() - at;
        if (have == 0 && left >= wanted) return true;
        int taken = Math.min(wanted - have, left);
        if (collected.length < have + taken) {
            collected = Arrays.copyOf(collected, (int)
                    Math.min(wanted, Math.max(2L * collected.length, (long) have + taken)));
        }
        System.arraycopy(piece.array(), piece.offset() + at, collected, have, taken);
        at += taken;
        have += taken;
        return have == wanted;
    }

    /** Consumes the bytes that {@link #has} just reported as available. */
    Bytes take(int wanted) {
        if (have == 0) {
            at += wanted;
            return piece.slice(at - wanted, at);
        }
        Bytes whole = Bytes.of(collected, 0, wanted);
        collected = Bytes.EMPTY.array();
        have = 0;
        return whole;
    }

    /** Consumes the rest of the current chunk. */
    Bytes rest() {
        int from = at;
        at = piece.length();
        return piece.slice(from, at);
    }

    /** Consumes the eight bytes that {@link #has} just reported as available, as a big-endian number. */
    long takeNumber() {
        return take(Long.BYTES).longAt(0);
    }
}
