package io.binnacle.prove.cluster;

import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The puts that a cluster has acknowledged, and must therefore keep. Thread-safe. */
public final class Acknowledged {
    private final String prefix;
    private final Map<String, Long> revisions = new ConcurrentHashMap<>();

    /** All keys must have this prefix. */
    public Acknowledged(String prefix) {
        this.prefix = prefix;
    }

    public void add(String key, PutResponse response) {
        revisions.put(key, response.getHeader().getRevision());
    }

    /** Their keys. To remove one is to allow its loss. */
    public Set<String> keys() {
        return revisions.keySet();
    }

    public List<Long> revisions() {
        return List.copyOf(revisions.values());
    }

    /** The puts that this member lacks, or why it does not answer. */
    public CallResult<List<String>> findLost(EtcdClient member) {
        Map<String, Long> lost = new TreeMap<>(revisions);
        return member.range(Kv.prefix(prefix).setKeysOnly(true).build()).map(read -> {
            for (KeyValue pair : read.getKvsList()) {
                lost.computeIfPresent(
                        pair.getKey().toStringUtf8(), (_, put) -> pair.getModRevision() < put ? put : null);
            }
            return lost.entrySet().stream()
                    .map(put -> put.getKey() + " at " + put.getValue())
                    .toList();
        });
    }

    /** The same, for a member that must answer soon. */
    public List<String> lost(EtcdClient member) {
        return EtcdClient.await("the keys under " + prefix, () -> findLost(member));
    }
}
