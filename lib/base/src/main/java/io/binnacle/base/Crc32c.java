package io.binnacle.base;

import java.util.zip.CRC32C;

/**
 * CRC-32 Castagnoli (reflected polynomial 0x82F63B78) that, unlike {@link java.util.zip.CRC32C}, can resume from a
 * stored value: {@code update(update(0, a), b)} is the checksum of {@code a} followed by {@code b}.
 *
 * <p>The JDK's intrinsic does the work. To resume, it is first fed four bytes that set its register to the stored
 * value. Each one-byte step is invertible, so those bytes are found by walking the lookup table backwards.
 */
public final class Crc32c {

    private static final int POLYNOMIAL = 0x82F63B78;
    /**
     * The lookup table and its inverse, which maps an entry's top byte to its index in order to undo a one-byte step.
     */
    private static final int[] TABLE = new int[256];

    private static final int[] INDEX_BY_TOP_BYTE = new int[256];

    static {
        for (int index = 0; index < 256; index++) {
            int register = index;
            for (int bit = 0; bit < 8; bit++) register = step(register);
            TABLE[index] = register;
            INDEX_BY_TOP_BYTE[register >>> 24] = index;
        }
    }

    private Crc32c() {}

    /** Extends the checksum {@code crc} with these bytes. The {@code crc} of empty input is 0. */
    public static int update(int crc, byte[] bytes, int offset, int length) {
        CRC32C summer = resumed(crc);
        summer.update(bytes, offset, length);
        return (int) summer.getValue();
    }

    /** Like {@link #update(int, byte[], int, int)}, for all of {@code bytes}. */
    public static int update(int crc, Bytes bytes) {
        return update(crc, bytes.array(), bytes.offset(), bytes.length());
    }

    private static int step(int register) {
        return (register & 1) != 0 ? (register >>> 1) ^ POLYNOMIAL : register >>> 1;
    }

    /** Returns a JDK checksum instance that resumes from {@code crc}. */
    public static CRC32C resumed(int crc) {
        CRC32C summer = new CRC32C();
        if (crc != 0) seed(summer, crc);
        return summer;
    }

    private static void seed(CRC32C summer, int crc) {
        int target = ~crc; // the register holds the bitwise complement
        // Backward pass: find the four table indexes that lead to the target from any initial register value.
        int register = target;
        int[] indexes = new int[4];
        for (int step = 3; step >= 0; step--) {
            int index = INDEX_BY_TOP_BYTE[register >>> 24];
            indexes[step] = index;
            register = (register ^ TABLE[index]) << 8;
        }
        // Forward pass: find the bytes that select those indexes from a fresh register.
        byte[] prefix = new byte[4];
        register = 0xFFFFFFFF;
        for (int step = 0; step < 4; step++) {
            prefix[step] = (byte) (indexes[step] ^ register);
            register = (register >>> 8) ^ TABLE[indexes[step]];
        }
        summer.update(prefix, 0, 4);
    }
}
