package io.binnacle.base;

import java.util.zip.CRC32C;

/**
 * CRC-32 Castagnoli (reflected polynomial 0x82F63B78) that, unlike {@link java.util.zip.CRC32C}, can resume from a
 * stored value: {@code update(update(0, a), b)} is the checksum of {@code a} followed by {@code b}.
 *
 * <p>The JDK's intrinsic does the work. To resume, it is first fed four bytes that set its register to the stored
 * value. Each step of the register is invertible, so those bytes are found by running it backwards.
 */
public final class Crc32c {

    private static final int POLYNOMIAL = 0x82F63B78;
    /** What undoing eight steps does to the register, by its top byte. */
    private static final int[] UNDO = new int[256];

    static {
        for (int top = 0; top < 256; top++) {
            int register = top << 24;
            for (int bit = 0; bit < 8; bit++)
                register = register < 0 ? (register ^ POLYNOMIAL) << 1 | 1 : register << 1;
            UNDO[top] = register;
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

    /** Returns a JDK checksum instance that resumes from {@code crc}. */
    public static CRC32C resumed(int crc) {
        CRC32C summer = new CRC32C();
        if (crc != 0) seed(summer, crc);
        return summer;
    }

    private static void seed(CRC32C summer, int crc) {
        int register = ~crc; // the register holds the bitwise complement
        for (int undone = 0; undone < 4; undone++) register = register << 8 ^ UNDO[register >>> 24];
        int seed = ~register; // what turns a fresh register, all ones, into that
        summer.update(new byte[] {(byte) seed, (byte) (seed >> 8), (byte) (seed >> 16), (byte) (seed >> 24)}, 0, 4);
    }
}
