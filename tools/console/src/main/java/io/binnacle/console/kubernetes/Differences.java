package io.binnacle.console.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.RevisionView;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.Difference.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Counts differing keys by namespace and kind, and lists the first of a chosen group. Confined to one request. */
final class Differences {
    private static final int KEYS_MAX = 1000;
    private static final int GROUPS_MAX = 5000;
    private static final int NAME_BYTES_MAX = 256;
    private static final Group REST = new Group("", "(all others)", false);

    private record Group(String namespace, String kind, boolean plain) {}

    private final Decoder decoder;
    private final Group chosen;
    private final BiPredicate<Bytes, Kind> listed;
    private final Difference.Counts total = new Difference.Counts();
    private final Map<Group, Difference.Counts> groups = new TreeMap<>(
            Comparator.comparing(Group::namespace).thenComparing(Group::kind).thenComparing(Group::plain));
    private final TreeMap<Bytes, Contract.ComparedKey> keys = new TreeMap<>();
    private boolean more;

    /** An empty namespace or kind chooses any. */
    Differences(Decoder decoder, String namespace, String kind, BiPredicate<Bytes, Kind> listed) {
        this.decoder = decoder;
        this.listed = listed;
        chosen = new Group(namespace, kind, false);
    }

    void add(Bytes key, Kind kind) {
        Group group = group(key);
        if (groups.size() >= GROUPS_MAX && !groups.containsKey(group)) group = REST;
        total.count(kind);
        groups.computeIfAbsent(group, _ -> new Difference.Counts()).count(kind);
        if (!chosen.namespace().isEmpty() && !chosen.namespace().equals(group.namespace())) return;
        if (!chosen.kind().isEmpty() && !chosen.kind().equals(group.kind())) return;
        if (!listed.test(key, kind)) return;
        keys.put(key, new Contract.ComparedKey(group.namespace(), group.kind(), key, kind));
        if (keys.size() > KEYS_MAX) {
            keys.pollLastEntry();
            more = true;
        }
    }

    private Group group(Bytes key) {
        KubernetesKey object = decoder.key(key);
        if (object == null) return new Group("", name(Keys.child(key, 1)), true);
        return new Group(
                name(Bytes.of(RawText.bytes(object.namespace()))), name(Bytes.of(RawText.bytes(object.kind()))), false);
    }

    private static String name(Bytes part) {
        return Keys.text(part.slice(0, Math.min(part.length(), NAME_BYTES_MAX)));
    }

    Contract.Comparison between(RevisionView from, RevisionView to) {
        List<Contract.Group> rows = new ArrayList<>();
        groups.forEach((group, counts) -> rows.add(
                new Contract.Group(group.namespace(), group.kind(), group.plain(), new Contract.Counts(counts::of))));
        return new Contract.Comparison(
                from.shown(), to.shown(), new Contract.Counts(total::of), rows, List.copyOf(keys.values()), more);
    }
}
