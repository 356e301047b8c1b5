package io.binnacle.backend;

import io.binnacle.base.Bytes;

/**
 * The key format of bucket {@link Bucket#KEY}: {@code u64be main | '_' | u64be sub}, plus a trailing {@code 't'} for a
 * tombstone. Keys increase with every write.
 */
public final class RevisionKey {

    /** Length of the key of a put. */
    public static final int BYTES = 17;
    /** Length of the key of a tombstone. */
    public static final int TOMBSTONE_BYTES = 18;

    private static final byte SEPARATOR = '_';
    private static final byte TOMBSTONE_MARK = 't';

    private RevisionKey() {}

    public static Bytes put(long main, long sub) {
        byte[] key = new byte[BYTES];
        fill(key, main, sub);
        return Bytes.of(key);
    }

    public static Bytes tombstone(long main, long sub) {
        byte[] key = new byte[TOMBSTONE_BYTES];
        fill(key, main, sub);
        key[BYTES] = TOMBSTONE_MARK;
        return Bytes.of(key);
    }

    /** Whether the bytes are a well-formed revision key, for either a put or a tombstone. */
    public static boolean is(Bytes key) {
        int length = key.length();
        return (length == BYTES || (length == TOMBSTONE_BYTES && key.at(BYTES) == TOMBSTONE_MARK))
                && key.at(8) == SEPARATOR;
    }

    public static long main(Bytes key) {
        return key.longAt(0);
    }

    public static long sub(Bytes key) {
        return key.longAt(9);
    }

    /** The 31 bits of the sub-revision that the index keeps. Only a flipped bit sets others, which etcd tolerates. */
    public static int indexedSub(Bytes key) {
        return (int) sub(key) & Integer.MAX_VALUE;
    }

    public static boolean isTombstone(Bytes key) {
        return key.length() == TOMBSTONE_BYTES;
    }

    private static void fill(byte[] key, long main, long sub) {
        for (int at = 0; at < 8; at++) {
            key[at] = (byte) (main >>> (56 - 8 * at));
            key[9 + at] = (byte) (sub >>> (56 - 8 * at));
        }
        key[8] = SEPARATOR;
    }
}
