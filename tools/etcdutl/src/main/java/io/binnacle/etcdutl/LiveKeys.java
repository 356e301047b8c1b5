package io.binnacle.etcdutl;

import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;

/**
 * Counts the keys that exist after all changes. Stores 128 bits of each key's SHA-256, a fraction of the space the key
 * would take; collisions do not occur in practice. Not thread-safe.
 */
final class LiveKeys {
    private static final int SUM_BYTES = 32;

    private final MessageDigest digest = Digests.sha256();
    private final byte[] sum = new byte[SUM_BYTES];
    private final ByteBuffer numbers = ByteBuffer.wrap(sum);
    /**
     * Each slot holds the two halves of a hash; the lowest bit of the second is set if the key exists. Zeros mark an
     * empty slot.
     */
    private long[] table = new long[1 << 12];

    private int known;
    private int live;

    /** Records a put or a deletion of a key. */
    void change(Bytes key, boolean there) {
        digest.update(key.array(), key.offset(), key.length());
        try {
            digest.digest(sum, 0, SUM_BYTES);
        } catch (DigestException e) {
            throw new IllegalStateException("digest buffer too small", e);
        }
        long first = numbers.getLong(0) | 1; // never looks like an empty slot
        long second = numbers.getLong(8) & ~1L;
        int at = place(table, first, second);
        if (table[at] == 0) {
            known++;
            table[at] = first;
            table[at + 1] = second;
        }
        live += (there ? 1 : 0) - (int) (table[at + 1] & 1);
        table[at + 1] = second | (there ? 1 : 0);
        if (known > table.length / 3) { // two thirds of the slots
            grow();
        }
    }

    private static int place(long[] table, long first, long second) {
        int at = (int) (second >>> 1) & (table.length - 2);
        while (table[at] != 0 && (table[at] != first || (table[at + 1] & ~1L) != second)) {
            at = (at + 2) & (table.length - 2);
        }
        return at;
    }

    private void grow() {
        long[] larger = new long[Math.multiplyExact(table.length, 2)];
        for (int from = 0; from < table.length; from += 2) {
            if (table[from] != 0) {
                int at = place(larger, table[from], table[from + 1] & ~1L);
                larger[at] = table[from];
                larger[at + 1] = table[from + 1];
            }
        }
        table = larger;
    }

    int count() {
        return live;
    }
}
