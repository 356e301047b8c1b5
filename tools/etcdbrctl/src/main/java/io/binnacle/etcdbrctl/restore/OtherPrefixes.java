package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.Replayed;
import java.io.IOException;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds a namespace's keys outside the prefixes in use, by their shape alone.
 */
final class OtherPrefixes {
    private static final int NAMED_MAX = 5;

    private OtherPrefixes() {}

    /** The flags that would select those keys, or an empty text if there are none. */
    static String flagsFor(Replayed past, String namespace, KubernetesPrefixes searched) throws IOException {
        SortedSet<String> others = new TreeSet<>();
        past.database().lastChange(past.revision(), key -> {
            String other = searched.covers(key) ? null : prefixOf(key, namespace);
            if (other != null) others.add(other);
            return others.size() == NAMED_MAX;
        });
        return others.stream()
                .map(other -> "--kubernetes-prefix " + Log.printable(other))
                .collect(Collectors.joining(" or "));
    }

    /** The shortest prefix under which a key belongs to the namespace. */
    private static @Nullable String prefixOf(Bytes key, String namespace) {
        String text = RawText.of(key);
        int name = text.endsWith("/namespaces/" + namespace) ? text.length() : text.indexOf("/" + namespace + "/");
        int slash = text.indexOf('/', 1);
        for (int depth = 0; depth < NAMED_MAX && 0 < slash && slash < name; depth++) {
            KubernetesKey parsed = KubernetesKey.parse(key, text.substring(0, slash + 1));
            if (parsed != null && parsed.namespace().equals(namespace)) return text.substring(0, slash);
            slash = text.indexOf('/', slash + 1);
        }
        return null;
    }
}
