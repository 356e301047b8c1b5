package io.binnacle.client;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Decodes the Huffman code for header fields (RFC 7541, appendix B). Servers encode with it; this client does not. */
final class Huffman {
    /**
     * The code length in bits for each byte value and then EOS, as letters with A = 5. The code is canonical, so the
     * lengths define it completely.
     */
    private static final String BITS = "ISXXXXXXXTZXXZXXXXXXXXZXXXXXXXXXBFFHIBDGFFDGDBBBAAABBBBBBBCDKBHF"
            + "IBCCCCCCCCCCCCCCCCCCCCCCDCDIOIJBKABABABBBACCBBBABCBAABCCCCCKGJI"
            + "XPRPPRRRSRSSSSSTSTTRSTSSSSQRSRSSTRQPRRSSQSRRTQRSSQQRQSRSSPRRRSRR"
            + "SVVPORSRUVVVWWVTUOQVWWVWTQQVVXWWWPTPQRQQSRRUUTTVSVWVVWWWWWXWWWWWVZ";

    private static final int SYMBOLS = 257;
    private static final int BITS_MIN = 5;
    private static final int BITS_MAX = 30;

    /** How many codes there are of each length. */
    private static final int[] COUNT = new int[BITS_MAX + 1];
    /** The symbols in the order of their codes. */
    private static final short[] SYMBOL = new short[SYMBOLS];

    static {
        int at = 0;
        for (int bits = BITS_MIN; bits <= BITS_MAX; bits++) {
            for (int symbol = 0; symbol < SYMBOLS; symbol++) {
                if (BITS.charAt(symbol) - 'A' + BITS_MIN == bits) {
                    COUNT[bits]++;
                    SYMBOL[at++] = (short) symbol;
                }
            }
        }
    }

    private Huffman() {}

    /**
     * Decodes the given bytes.
     *
     * @throws Malformed if they contain the EOS symbol; padding is not validated
     */
    static String decode(byte[] bytes, int from, int to) throws Malformed {
        ByteArrayOutputStream text = new ByteArrayOutputStream((to - from) * 2);
        int code = 0; // bits since the last symbol
        int length = 0;
        int first = 0; // the first code of this length
        int before = 0; // how many symbols have shorter codes
        for (int at = from; at < to; at++) {
            for (int bit = 7; bit >= 0; bit--) {
                code = code << 1 | (bytes[at] >> bit & 1);
                first <<= 1;
                length++;
                int count = COUNT[length];
                if (code - first < count) {
                    int symbol = SYMBOL[before + code - first];
                    if (symbol == SYMBOLS - 1) throw new Malformed("EOS symbol inside a Huffman-coded string");
                    text.write(symbol);
                    code = 0;
                    length = 0;
                    first = 0;
                    before = 0;
                } else {
                    first += count;
                    before += count;
                }
            }
        }
        return text.toString(StandardCharsets.ISO_8859_1);
    }
}
