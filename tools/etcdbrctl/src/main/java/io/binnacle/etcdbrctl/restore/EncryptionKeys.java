package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.KubernetesKey;
import io.binnacle.base.Bytes;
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
    private static final Bytes ENCRYPTED = Bytes.utf8("k8s:enc:");
    /** The fields before the ciphertext: k8s, enc, provider, version and the key's name. */
    private static final int LABEL_FIELDS = 5;

    private static final int LABEL_BYTES_MAX = 512;
    private static final int LABELS_MAX = 10_000;

    private final String kubernetesPrefix;
    /** The labels that are needed, by the prefix of a kind. Keys of another shape are under the empty prefix. */
    private final Map<String, Set<Bytes>> needed = new TreeMap<>();

    private int labels;

    EncryptionKeys(String kubernetesPrefix) {
        this.kubernetesPrefix = kubernetesPrefix;
    }

    /** Notes a pair that is to be written. */
    void need(KeyValue pair) throws IOException {
        Bytes label = label(pair.value());
        if (label.isEmpty()) return;
        KubernetesKey key = KubernetesKey.parse(pair.key(), kubernetesPrefix);
        String prefix = key == null ? "" : kubernetesPrefix + key.kind() + "/";
        if (needed.computeIfAbsent(prefix, _ -> new TreeSet<>()).add(label.compact())) labels++;
        if (labels > LABELS_MAX) {
            throw new IOException("the values name more than " + LABELS_MAX + " encryption keys: select fewer");
        }
    }

    /** Describes the needed keys that are not in use. */
    List<String> unused(LiveCluster cluster) throws IOException {
        List<String> unused = new ArrayList<>();
        for (Map.Entry<String, Set<Bytes>> kind : needed.entrySet()) {
            Set<Bytes> unseen = new TreeSet<>(kind.getValue());
            LivePairs live = new LivePairs(cluster, KeySelection.prefix(kind.getKey()));
            for (KeyValue pair; !unseen.isEmpty() && (pair = live.next()) != null; ) unseen.remove(label(pair.value()));
            for (Bytes label : unseen) unused.add(label.toUtf8() + " under " + kind.getKey() + "*");
        }
        return unused;
    }

    /** Such as {@code k8s:enc:aescbc:v1:key1}; empty for a value that is not encrypted. */
    private static Bytes label(Bytes value) {
        if (!value.startsWith(ENCRYPTED)) return Bytes.EMPTY;
        int fields = 0;
        for (int at = 0; at < Math.min(value.length(), LABEL_BYTES_MAX); at++) {
            if (value.at(at) == ':' && ++fields == LABEL_FIELDS) return value.slice(0, at);
        }
        return ENCRYPTED;
    }
}
