package io.binnacle.member.peer;

import io.binnacle.base.Bytes;
import java.util.Arrays;

/**
 * Collects a wanted number of bytes from pieces. What lies within one piece is not copied; memory grows with what has
 * arrived, not with what was announced.
 */
final class Gather {

    private Bytes piece = Bytes.EMPTY;
    private int at;
    private byte[] collected = Bytes.EMPTY.array();
    private int have;

    /** The next piece; the one before must be used up. */
    void give(Bytes next) {
        piece = next;
        at = 0;
    }

    /** Whether the piece has bytes left. */
    boolean more() {
        return at < piece.length();
    }

    /** One byte, 0 to 255; there must be one. */
    int single() {
        return piece.at(at++) & 0xff;
    }

    /** Whether this number of bytes is there; if not, the rest of the piece was taken in. */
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

    /** The bytes that {@link #has} has just said are there. */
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

    /** What is left of the piece. */
    Bytes rest() {
        int from = at;
        at = piece.length();
        return piece.slice(from, at);
    }

    /** The eight bytes that {@link #has} has just said are there, as a big-endian number. */
    long takeNumber() {
        Bytes bytes = take(Long.BYTES);
        long number = 0;
        for (int index = 0; index < Long.BYTES; index++) number = (number << 8) | (bytes.at(index) & 0xff);
        return number;
    }
}
