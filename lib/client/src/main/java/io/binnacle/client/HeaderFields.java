package io.binnacle.client;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * HPACK header coding (RFC 7541) without dynamic tables: this client adds nothing to the server's table, and its
 * settings forbid the server from using one. Pure functions.
 */
final class HeaderFields {
    /** The static table, starting at index 1. An entry's value, if any, follows its name. */
    private static final String[] TABLE = {
        ":authority",
        ":method GET",
        ":method POST",
        ":path /",
        ":path /index.html",
        ":scheme http",
        ":scheme https",
        ":status 200",
        ":status 204",
        ":status 206",
        ":status 304",
        ":status 400",
        ":status 404",
        ":status 500",
        "accept-charset",
        "accept-encoding gzip, deflate",
        "accept-language",
        "accept-ranges",
        "accept",
        "access-control-allow-origin",
        "age",
        "allow",
        "authorization",
        "cache-control",
        "content-disposition",
        "content-encoding",
        "content-language",
        "content-length",
        "content-location",
        "content-range",
        "content-type",
        "cookie",
        "date",
        "etag",
        "expect",
        "expires",
        "from",
        "host",
        "if-match",
        "if-modified-since",
        "if-none-match",
        "if-range",
        "if-unmodified-since",
        "last-modified",
        "link",
        "location",
        "max-forwards",
        "proxy-authenticate",
        "proxy-authorization",
        "range",
        "referer",
        "refresh",
        "retry-after",
        "server",
        "set-cookie",
        "strict-transport-security",
        "transfer-encoding",
        "user-agent",
        "vary",
        "via",
        "www-authenticate",
    };

    private static final int HUFFMAN = 0x80;
    private static final int NUMBER_BYTES_MAX = 5;

    private final byte[] block;
    private int at;

    private HeaderFields(byte[] block) {
        this.block = block;
    }

    /** Appends a literal field without indexing. */
    static void append(ByteArrayOutputStream block, String name, String value) {
        block.write(0); // literal without indexing, new name
        text(block, name);
        text(block, value);
    }

    private static void text(ByteArrayOutputStream block, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        if (bytes.length < 127) {
            block.write(bytes.length);
        } else {
            block.write(127);
            int rest = bytes.length - 127;
            for (; rest >= 128; rest >>>= 7) block.write((rest & 127) | 128);
            block.write(rest);
        }
        block.write(bytes, 0, bytes.length);
    }

    /** Decodes a header block. If a name repeats, the last value wins. */
    static Map<String, String> decode(byte[] block) throws Malformed {
        HeaderFields fields = new HeaderFields(block);
        Map<String, String> all = HashMap.newHashMap(8);
        while (fields.at < block.length) fields.field(all);
        return all;
    }

    private void field(Map<String, String> all) throws Malformed {
        int first = block[at];
        if ((first & 0x80) != 0) { // indexed
            String[] entry = entry(number(0x7f));
            all.put(entry[0], entry.length > 1 ? entry[1] : "");
        } else if ((first & 0xe0) == 0x20) { // dynamic table size update
            if (number(0x1f) != 0) throw new Malformed("dynamic table is not allowed");
        } else { // literal: with indexing, without, or never indexed
            int index = number((first & 0x40) != 0 ? 0x3f : 0x0f);
            String name = index == 0 ? text() : entry(index)[0];
            all.put(name, text());
        }
    }

    /** The name and, if it has one, the value. */
    private static String[] entry(int index) throws Malformed {
        if (index < 1 || index > TABLE.length) {
            throw new Malformed("header index " + index + " out of range for table size " + TABLE.length);
        }
        return TABLE[index - 1].split(" ", 2);
    }

    /** A number that begins in the low bits of the next byte. */
    private int number(int mask) throws Malformed {
        int value = block[at++] & mask;
        if (value < mask) return value;
        for (int i = 0; i < NUMBER_BYTES_MAX; i++) {
            if (at >= block.length) throw new Malformed("truncated header field");
            int next = block[at++];
            value += (next & 0x7f) << (7 * i);
            if (next >= 0) {
                if (value < 0) break;
                return value;
            }
        }
        throw new Malformed("integer in a header field is too large");
    }

    private String text() throws Malformed {
        if (at >= block.length) throw new Malformed("truncated header field");
        boolean huffman = (block[at] & HUFFMAN) != 0;
        int length = number(0x7f);
        if (length > block.length - at) throw new Malformed("truncated header field");
        int from = at;
        at += length;
        return huffman ? Huffman.decode(block, from, at) : new String(block, from, length, StandardCharsets.ISO_8859_1);
    }
}
