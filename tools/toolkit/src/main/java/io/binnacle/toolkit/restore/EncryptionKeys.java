package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.KubernetesPrefixes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The keys that Kubernetes encrypted values with. One value that the API server cannot decrypt fails every list of its
 * kind. Its configuration is out of our sight, so a key counts as in use if a live value of the same kind names it.
 */
final class EncryptionKeys {
    private static final int LABELS_MAX = 10_000;

    private final KubernetesPrefixes kubernetes;
    /** The labels that are needed, by the prefix of a kind. Keys of another shape are under the empty prefix. */
    private final Map<String, Set<String>> needed = new TreeMap<>();

    private int labels;

    EncryptionKeys(KubernetesPrefixes kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** Notes a pair that is to be written. */
    void need(KeyValue pair) throws IOException {
        String label = EncryptionConfig.label(pair.value());
        if (label.isEmpty()) return;
        KubernetesKey key = kubernetes.parse(pair.key());
        String prefix = key == null ? "" : key.kindPrefix();
        if (needed.computeIfAbsent(prefix, _ -> new TreeSet<>()).add(label)) labels++;
        if (labels > LABELS_MAX) {
            throw new IOException("the values name more than " + LABELS_MAX + " encryption keys: select fewer");
        }
    }

    /** Describes the needed keys that are not in use. */
    List<String> unused(LiveCluster cluster) throws IOException {
        List<String> unused = new ArrayList<>();
        for (Map.Entry<String, Set<String>> kind : needed.entrySet()) {
            Set<String> unseen = new TreeSet<>(kind.getValue());
            LivePairs live = new LivePairs(cluster, KeySelection.prefix(kind.getKey()));
            for (KeyValue pair; !unseen.isEmpty() && (pair = live.next()) != null; ) {
                unseen.remove(EncryptionConfig.label(pair.value()));
            }
            for (String label : unseen) unused.add(label + " under " + kind.getKey() + "*");
        }
        return unused;
    }
}
