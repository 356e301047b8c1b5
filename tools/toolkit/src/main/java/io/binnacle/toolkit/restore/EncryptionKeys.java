package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Whether the API server can read what is written. One value that it cannot read fails every list of its kind, and that
 * may be a plain one too. Its configuration tells, if we have it and it reads the live values. Otherwise a key, or the
 * lack of one, counts as readable if a live value of the same kind has it.
 */
final class EncryptionKeys {
    private static final int LABELS_MAX = 10_000;
    private static final String PLAIN = "";

    private final Decoder decoder;
    /** The labels that are needed, by the prefix of a kind. Keys of another shape are under the empty prefix. */
    private final Map<String, Set<String>> needed = new TreeMap<>();

    private int labels;

    EncryptionKeys(Decoder decoder) {
        this.decoder = decoder;
    }

    /** Notes a pair that is to be written. */
    void need(KeyValue pair) throws IOException {
        String label = EncryptionConfig.label(pair.value());
        KubernetesKey key = decoder.key(pair.key());
        if (key == null && label.equals(PLAIN)) return;
        String prefix = key == null ? "" : key.kindPrefix();
        if (needed.computeIfAbsent(prefix, _ -> new TreeSet<>()).add(label)) labels++;
        if (labels > LABELS_MAX) {
            throw new IOException(
                    "the values have more than " + LABELS_MAX + " kinds and encryption keys: select fewer");
        }
    }

    /** Describes the needed keys that are not in use. */
    List<String> unused(LiveCluster cluster) throws IOException {
        List<String> unused = new ArrayList<>();
        for (Map.Entry<String, Set<String>> kind : needed.entrySet()) {
            for (String label : unseen(cluster, kind.getKey(), kind.getValue())) {
                unused.add((label.equals(PLAIN) ? "unencrypted" : "encrypted with " + label) + " under " + kind.getKey()
                        + "*");
            }
        }
        return unused;
    }

    private Set<String> unseen(LiveCluster cluster, String prefix, Set<String> wanted) throws IOException {
        Set<String> unseen = new TreeSet<>(wanted);
        LivePairs live = new LivePairs(cluster, KeySelection.prefix(prefix));
        KeyValue pair = null;
        try {
            pair = live.next();
        } catch (LiveCluster.Failed failure) {
            if (!failure.isForbidden()) throw failure; // a user of a few keys learns nothing of the others
        }
        boolean configured = decoder.hasConfiguration() && !prefix.isEmpty();
        if (configured && (pair == null || !decoder.isUnreadable(pair))) unseen.clear();
        if (pair == null) unseen.remove(PLAIN);
        for (; pair != null && !unseen.isEmpty(); pair = live.next())
            unseen.remove(EncryptionConfig.label(pair.value()));
        return unseen;
    }
}
