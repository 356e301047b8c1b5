package io.binnacle.archive.format;

import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/** A SHA-256 hash as four big-endian words. */
public record Sha256(long first, long second, long third, long fourth) {

    public static final int BYTES = 32;

    static Sha256 finish(MessageDigest digest) {
        return decode(Bytes.of(digest.digest()));
    }

    public static Sha256 decode(Bytes hash) {
        return new Sha256(hash.longAt(0), hash.longAt(8), hash.longAt(16), hash.longAt(24));
    }

    public Bytes encoded() {
        return Bytes.of(ByteBuffer.allocate(BYTES)
                .putLong(first)
                .putLong(second)
                .putLong(third)
                .putLong(fourth)
                .array());
    }

    @Override
    public String toString() {
        return encoded().toString();
    }
}
