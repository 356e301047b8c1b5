package io.binnacle.backend;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** The keys of bucket {@link Bucket#META} that the backend itself reads and writes. */
public final class MetaKeys {

    /** Index of the last entry that the file covers, u64 big-endian; absent while 0. */
    public static final Bytes CONSISTENT_INDEX = Bytes.utf8("consistent_index");

    /** Term of that entry, u64 big-endian; absent while 0. */
    public static final Bytes TERM = Bytes.utf8("term");

    /** The schema version as text. Defined here because hashes exclude it. */
    public static final Bytes STORAGE_VERSION = Bytes.utf8("storageVersion");

    private MetaKeys() {}

    /** Encodes a number as eight big-endian bytes. */
    public static Bytes number(long value) {
        byte[] bytes = new byte[8];
        for (int at = 0; at < 8; at++) bytes[at] = (byte) (value >>> (56 - 8 * at));
        return Bytes.of(bytes);
    }

    /**
     * Decodes eight big-endian bytes; returns 0 for null.
     *
     * @throws IllegalStateException if the length is not eight bytes, meaning the file is corrupted or not an etcd
     *     database
     */
    public static long number(@Nullable Bytes bytes) {
        if (bytes == null) return 0;
        if (bytes.length() != 8) {
            throw new IllegalStateException("a counter in bucket meta has " + bytes.length() + " bytes instead of 8");
        }
        return bytes.longAt(0);
    }
}
