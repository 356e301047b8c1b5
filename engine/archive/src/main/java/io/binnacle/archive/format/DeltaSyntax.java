package io.binnacle.archive.format;

import java.nio.charset.StandardCharsets;

/** The fixed text of a delta's JSON, whose fields always come in this order. */
final class DeltaSyntax {
    static final byte[] OPEN = ascii("[");
    static final byte[] EVENT = ascii("{\"etcdEvent\":{");
    static final byte[] DELETE = ascii("\"type\":1,");
    static final byte[] KEY = ascii("\"kv\":{\"key\":\"");
    static final byte[] CREATE_REVISION = ascii(",\"create_revision\":");
    static final byte[] MOD_REVISION = ascii(",\"mod_revision\":");
    static final byte[] VERSION = ascii(",\"version\":");
    static final byte[] VALUE = ascii(",\"value\":\"");
    static final byte[] LEASE = ascii(",\"lease\":");
    static final byte[] TIME = ascii("}},\"time\":\"");
    static final byte[] QUOTE = ascii("\"");
    static final byte[] EVENT_END = ascii("}");
    static final byte[] COMMA = ascii(",");
    static final byte[] CLOSE = ascii("]");

    /** The length of a time up to its whole seconds. */
    static final int SECOND_BYTES = "2006-01-02T15:04:05".length();

    /** The length of the longest number. */
    static final int NUMBER_BYTES_MAX = 20;

    static final int SECOND_NANOS = 1_000_000_000;

    private DeltaSyntax() {}

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
