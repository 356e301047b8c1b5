package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;

/** The keys from one up to another, as strings that sort in byte order. */
public record KeySpan(String from, String to) {

    /** As in requests, an empty end means a single key, and an end of one zero byte all keys from the start on. */
    public static KeySpan of(ByteString key, ByteString end) {
        String from = key.toString(StandardCharsets.ISO_8859_1);
        String to = end.toString(StandardCharsets.ISO_8859_1);
        return new KeySpan(from, to.isEmpty() ? from + "\0" : to.equals("\0") ? "\uffff" : to);
    }

    /** Whether it holds no key. */
    public boolean isEmpty() {
        return from.compareTo(to) >= 0;
    }

    /** Whether it holds this key. */
    public boolean holds(String key) {
        return from.compareTo(key) <= 0 && key.compareTo(to) < 0;
    }
}
