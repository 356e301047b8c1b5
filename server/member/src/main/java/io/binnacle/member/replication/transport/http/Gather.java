package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates a requested number of bytes from chunks. Data within a single chunk is not copied, and memory grows with
 * the bytes received rather than the declared length.
 */
final class Gather {

    private Bytes piece = Bytes.EMPTY;
    private int at;
    private byte[] collected = Bytes.EMPTY.array();
    private int have;
    private int size = -1; // of what takeSized waits for; negative until known

    /** Supplies the next chunk. The previous one must be fully consumed. */
    void give(Bytes next) {
        piece = next;
        at = 0;
    }

    /** Consumes this many bytes. If fewer have come, buffers the rest of the chunk and returns null. */
    @Nullable
    Bytes take(int wanted) {
        int left = piece.length() - at;
        if (have == 0 && left >= wanted) {
            at += wanted;
            return piece.slice(at - wanted, at);
        }
        int taken = Math.min(wanted - have, left);
        if (collected.length < have + taken) {
            collected = Arrays.copyOf(collected, (int)
                    Math.min(wanted, Math.max(2L * collected.length, (long) have + taken)));
        }
        System.arraycopy(piece.array(), piece.offset() + at, collected, have, taken);
        at += taken;
        have += taken;
        if (have < wanted) return null;
        Bytes whole = Bytes.of(collected, 0, wanted);
        collected = Bytes.EMPTY.array();
        have = 0;
        return whole;
    }

    /** Consumes {@code u64 length | bytes}, big-endian, and returns the bytes; null while they are incomplete. */
    @Nullable
    Bytes takeSized(long bytesMax) throws BadFrame {
        if (size < 0) {
            Bytes prefix = take(Long.BYTES);
            if (prefix == null) return null;
            size = bounded(prefix, bytesMax);
        }
        Bytes whole = take(size);
        if (whole != null) size = -1;
        return whole;
    }

    /** Reads eight bytes as a big-endian number that must not exceed {@code most}. */
    static int bounded(Bytes number, long most) throws BadFrame {
        long value = number.longAt(0);
        if (value < 0 || value > most) throw new BadFrame("rafthttp: error limit exceeded");
        return (int) value;
    }

    /** Consumes the rest of the current chunk. */
    Bytes rest() {
        int from = at;
        at = piece.length();
        return piece.slice(from, at);
    }
}
