package io.binnacle.prove.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Check;
import io.binnacle.prove.process.Loop;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Puts new keys through the Service on a thread of its own, and holds the members to what was acknowledged. */
final class Witness implements AutoCloseable {
    private final JsonClient client;
    /** Revisions, by key in base64. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    private final Set<String> clusterIds = ConcurrentHashMap.newKeySet();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final Loop loop;
    private volatile @Nullable String service;

    Witness(JsonClient client) {
        this.client = client;
        loop = new Loop("witness", Duration.ofMillis(100), this::write);
    }

    void writeTo(String address) {
        service = address;
    }

    private void write() {
        String address = service;
        if (address == null) return;
        String key = JsonClient.base64("w" + sent.incrementAndGet());
        JsonNode header =
                client.call(address, "kv/put", "{'key': '" + key + "'}").path("header");
        if (header.isMissingNode()) {
            failed.incrementAndGet();
        } else {
            clusterIds.add(header.required("cluster_id").asText());
            acknowledged.put(key, header.required("revision").asLong());
        }
    }

    /** Call it while no member runs. The next cluster may have another id, and lack the writes after the revision. */
    void expectNewCluster(long revision) {
        clusterIds.clear();
        acknowledged.values().removeIf(written -> written > revision);
    }

    /** Call it before the first write. This cluster begins with what another had acknowledged up to the revision. */
    void inherit(Witness original, long revision) {
        acknowledged.putAll(original.acknowledged);
        sent.set(original.sent.get());
        expectNewCluster(revision);
    }

    /** Checks that writes go on, that each pod has all of them, and that there is one cluster id and one hash. */
    String check(List<Pod> pods) {
        int before = acknowledged.size();
        Waiting.patiently("more writes", () -> acknowledged.size() > before + pods.size());
        Map<String, Long> promised = Map.copyOf(acknowledged);
        String range = "{'key': '%s', 'range_end': '%s'}".formatted(JsonClient.base64("w"), JsonClient.base64("x"));
        String newest = "{'revision': " + Collections.max(promised.values()) + "}";
        Set<String> hashes = new HashSet<>();
        for (Pod pod : pods) {
            JsonNode response = client.await(pod.address(), "kv/range", range);
            Map<String, Long> lost = new HashMap<>(promised);
            for (JsonNode pair : response.path("kvs")) {
                lost.remove(
                        pair.required("key").asText(),
                        pair.required("mod_revision").asLong());
            }
            Check.that(lost.isEmpty(), "%s lacks %d of %d writes", pod.name(), lost.size(), promised.size());
            clusterIds.add(response.requiredAt("/header/cluster_id").asText());
            hashes.add(client.await(pod.address(), "maintenance/hashkv", newest)
                    .required("hash")
                    .asText());
        }
        Check.that(clusterIds.size() == 1 && hashes.size() == 1, "cluster ids %s, hashes %s", clusterIds, hashes);
        return promised.size() + " writes kept, " + failed.getAndSet(0) + " failed in this step";
    }

    @Override
    public void close() {
        loop.close();
    }
}
