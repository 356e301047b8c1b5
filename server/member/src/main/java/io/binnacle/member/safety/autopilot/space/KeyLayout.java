package io.binnacle.member.safety.autopilot.space;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoQuote;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyRange;
import java.util.List;
import java.util.stream.Stream;

/** What the autopilot knows about the names of keys, Kubernetes' above all. Immutable. */
public final class KeyLayout {

    /** Kubernetes writes this key before each of its compactions. */
    private static final Bytes COMPACTOR = Bytes.utf8("compact_rev_key");

    /** Every API server soon has keys under one of these, below its {@code --etcd-prefix}. */
    private static final List<String> LANDMARKS =
            List.of("masterleases/", "leases/kube-node-lease/", "namespaces/kube-system");

    /** Each write is compared with the prefixes of each registry. */
    private static final int REGISTRIES_MAX = 8;

    /** Knows only the API server's default prefix. */
    static final KeyLayout DEFAULT = new KeyLayout(List.of(Bytes.utf8("/registry/")));

    private final List<Bytes> registries;
    private final List<Bytes> leases;

    private KeyLayout(List<Bytes> registries) {
        this.registries = registries;
        this.leases = registries.stream()
                .flatMap(each -> Stream.of(below(each, "leases/"), below(each, "masterleases/")))
                .toList();
    }

    /** Finds out under which of these prefixes, beside the default one, an API server keeps its objects. */
    static KeyLayout learn(IndexView index, Stream<Bytes> prefixes) {
        Stream<Bytes> found =
                prefixes.filter(prefix -> LANDMARKS.stream().anyMatch(each -> hasKeys(index, below(prefix, each))));
        return new KeyLayout(Stream.concat(DEFAULT.registries.stream(), found)
                .distinct()
                .limit(REGISTRIES_MAX)
                .toList());
    }

    private static Bytes below(Bytes prefix, String name) {
        return Bytes.utf8(prefix.toUtf8() + name);
    }

    private static boolean hasKeys(IndexView index, Bytes prefix) {
        return index.countLive(under(prefix)) > 0;
    }

    /** Whether Kubernetes loses nodes, leaders or its compactions if this key cannot be written. */
    public boolean isVital(Bytes key) {
        for (Bytes prefix : leases) {
            if (key.startsWith(prefix)) return true;
        }
        return key.equals(COMPACTOR);
    }

    /** Whether Kubernetes keeps leases in this store. */
    public boolean hasLeases(IndexView index) {
        return leases.stream().anyMatch(prefix -> hasKeys(index, prefix));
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

    /** Whether a prefix only gathers unrelated ones: it contains a whole registry, or is an API group in one. */
    boolean isUmbrella(Bytes prefix) {
        if (registries.stream().anyMatch(registry -> registry.startsWith(prefix))) return true;
        Bytes parent = parent(prefix);
        return registries.contains(parent)
                && prefix.slice(parent.length(), prefix.length()).toUtf8().contains(".");
    }

    /** A prefix as text; quoted if it is not UTF-8. */
    static String name(Bytes prefix) {
        String text = prefix.toUtf8();
        return Bytes.utf8(text).equals(prefix) ? text : GoQuote.quote(prefix.toByteArray());
    }
}
