package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Opens NaCl's secretbox (XSalsa20 and Poly1305), which the JDK lacks. It does not take constant time, so it suits a
 * viewer and no service.
 */
final class SecretBox {
    private static final int NONCE_BYTES = 24;
    private static final int TAG_BYTES = 16;
    private static final int KEY_BYTES = 32;
    private static final int BLOCK_BYTES = 64;
    private static final int[] SIGMA = words("expand 32-byte k".getBytes(StandardCharsets.US_ASCII), 0, 4);
    /** The words of each quarter round: four columns, then four rows. */
    private static final int[][] QUARTERS = {
        {0, 4, 8, 12}, {5, 9, 13, 1}, {10, 14, 2, 6}, {15, 3, 7, 11},
        {0, 1, 2, 3}, {5, 6, 7, 4}, {10, 11, 8, 9}, {15, 12, 13, 14}
    };

    private static final BigInteger PRIME = BigInteger.TWO.pow(130).subtract(BigInteger.valueOf(5));
    private static final BigInteger CLAMP = new BigInteger("0ffffffc0ffffffc0ffffffc0fffffff", 16);

    private SecretBox() {}

    /** Takes the nonce, the tag and the ciphertext. Returns null if the tag does not fit. */
    static @Nullable Bytes open(byte[] key, Bytes sealed) {
        int start = NONCE_BYTES + TAG_BYTES;
        if (sealed.length() < start) return null;
        byte[] box = sealed.toByteArray();
        byte[] text = Arrays.copyOfRange(box, start, box.length);
        byte[] stream = stream(key, box, KEY_BYTES + text.length);
        if (!tag(stream, text).equals(number(box, NONCE_BYTES, TAG_BYTES))) return null;
        for (int at = 0; at < text.length; at++) text[at] ^= stream[KEY_BYTES + at];
        return Bytes.of(text);
    }

    private static byte[] stream(byte[] key, byte[] nonce, int length) {
        int[] mixed = rounds(state(words(key, 0, 8), words(nonce, 0, 4)));
        int[] subkey = {mixed[0], mixed[5], mixed[10], mixed[15], mixed[6], mixed[7], mixed[8], mixed[9]};
        int[] rest = words(nonce, 16, 2);
        ByteBuffer stream = ByteBuffer.allocate(length + BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int block = 0; stream.position() < length; block++) {
            int[] input = state(subkey, new int[] {rest[0], rest[1], block, 0});
            int[] output = rounds(input);
            for (int i = 0; i < input.length; i++) stream.putInt(output[i] + input[i]);
        }
        return stream.array();
    }

    private static int[] state(int[] k, int[] n) {
        return new int[] {
            SIGMA[0], k[0], k[1], k[2], k[3], SIGMA[1], n[0], n[1], n[2], n[3], SIGMA[2], k[4], k[5], k[6], k[7],
            SIGMA[3]
        };
    }

    private static int[] rounds(int[] input) {
        int[] x = input.clone();
        for (int doubleRound = 0; doubleRound < 10; doubleRound++) {
            for (int[] q : QUARTERS) {
                x[q[1]] ^= Integer.rotateLeft(x[q[0]] + x[q[3]], 7);
                x[q[2]] ^= Integer.rotateLeft(x[q[1]] + x[q[0]], 9);
                x[q[3]] ^= Integer.rotateLeft(x[q[2]] + x[q[1]], 13);
                x[q[0]] ^= Integer.rotateLeft(x[q[3]] + x[q[2]], 18);
            }
        }
        return x;
    }

    /** Poly1305, keyed by the stream's first 32 bytes. */
    private static BigInteger tag(byte[] stream, byte[] text) {
        BigInteger r = number(stream, 0, TAG_BYTES).and(CLAMP);
        BigInteger sum = BigInteger.ZERO;
        for (int at = 0; at < text.length; at += TAG_BYTES) {
            int length = Math.min(TAG_BYTES, text.length - at);
            sum = sum.add(number(text, at, length).setBit(8 * length))
                    .multiply(r)
                    .mod(PRIME);
        }
        return sum.add(number(stream, TAG_BYTES, TAG_BYTES)).mod(BigInteger.TWO.pow(8 * TAG_BYTES));
    }

    /** Little-endian, as all numbers here. */
    private static BigInteger number(byte[] bytes, int from, int length) {
        byte[] reversed = new byte[length];
        for (int i = 0; i < length; i++) reversed[i] = bytes[from + length - 1 - i];
        return new BigInteger(1, reversed);
    }

    private static int[] words(byte[] bytes, int from, int count) {
        int[] words = new int[count];
        ByteBuffer.wrap(bytes, from, Integer.BYTES * count)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(words);
        return words;
    }
}
