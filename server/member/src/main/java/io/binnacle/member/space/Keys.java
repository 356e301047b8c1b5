package io.binnacle.member.space;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.command.GoQuote;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyRange;

/** What the autopilot knows about the names of keys, Kubernetes' above all. */
public final class Keys {

    /** Kubernetes writes this key before each of its compactions. */
    private static final Bytes COMPACTOR = Bytes.utf8("compact_rev_key");

    private static final Bytes REGISTRY = Bytes.utf8("/registry/");
    private static final Bytes LEASES = Bytes.utf8("/registry/leases/");
    private static final Bytes SERVER_LEASES = Bytes.utf8("/registry/masterleases/");

    private Keys() {}

    /** Whether Kubernetes loses nodes, leaders or its compactions if this key cannot be written. */
    public static boolean isVital(Bytes key) {
        return key.startsWith(LEASES) || key.startsWith(SERVER_LEASES) || key.equals(COMPACTOR);
    }

    /** Whether Kubernetes keeps leases in this store. */
    public static boolean hasLeases(IndexView index) {
        return index.countLive(under(LEASES)) > 0;
    }

    /** Whether Kubernetes compacts this store. */
    static boolean hasCompactor(IndexView index) {
        return index.countLive(KeyRange.point(COMPACTOR)) > 0;
    }

    static KeyRange under(Bytes prefix) {
        return prefix.isEmpty() ? KeyRange.ALL : KeyRange.of(prefix, Range.prefixEnd(prefix));
    }

    /** The next shorter prefix that ends with a slash; empty for one like {@code /a/} or {@code a/}. */
    static Bytes parent(Bytes prefix) {
        int end = prefix.length() - 1;
        while (end > 1 && prefix.at(end - 1) != '/') end--;
        return prefix.slice(0, end > 1 ? end : 0);
    }

    /** Whether a prefix only gathers unrelated ones: the whole store, Kubernetes' registry, or an API group in it. */
    static boolean gathers(Bytes prefix) {
        return prefix.isEmpty()
                || prefix.equals(REGISTRY)
                || (parent(prefix).equals(REGISTRY) && prefix.toUtf8().contains("."));
    }

    /** A prefix as text; quoted if it is not UTF-8. */
    static String name(Bytes prefix) {
        String text = prefix.toUtf8();
        return Bytes.utf8(text).equals(prefix) ? text : GoQuote.quote(prefix.toByteArray());
    }
}
