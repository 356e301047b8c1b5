package io.binnacle.prove.incidents;

import com.google.protobuf.Empty;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.incidents.Incident.Trait;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** The incidents that clients cause. */
final class SpaceIncidents {
    private static final String PREFIX = "/registry/reports/";
    private static final int VALUE_BYTES = 128 << 10;
    private static final String VALUE = "x".repeat(VALUE_BYTES);
    private static final int VALUES_IN_QUOTA = Scene.QUOTA_BYTES / VALUE_BYTES;
    private static final int FLOOD_CALLS = 16;
    /**
     * How much history etcd keeps in row 1. An operator chooses a retention whose history fits the quota. The row
     * writes a quota's worth in a second or a few, and etcd holds up to twice its retention.
     */
    private static final String RETENTION = "250ms";

    private SpaceIncidents() {}

    static List<Incident> all() {
        return List.of(
                Incident.of(
                                "1",
                                "history fills the quota",
                                scene -> fill(scene, _ -> "hot", 2 * VALUES_IN_QUOTA),
                                Runbooks::reclaim)
                        .withEtcdFlags("--auto-compaction-mode=periodic", "--auto-compaction-retention=" + RETENTION)
                        .until(scene -> put(scene, "hot") instanceof CallResult.Done<?>),
                Incident.of("2", "one prefix grows without end", SpaceIncidents::runAway, SpaceIncidents::clearPrefix),
                Incident.of(
                                "6",
                                "a flood of lists and writes",
                                SpaceIncidents::flood,
                                scene -> scene.step(Scene::stopBadClients))
                        .after(scene -> fill(scene, Integer::toString, VALUES_IN_QUOTA / 8))
                        .with(Trait.ALONE),
                Incident.of("11", "fragmentation", SpaceIncidents::fragment, Runbooks::defragment)
                        .after(scene -> fill(scene, Integer::toString, VALUES_IN_QUOTA / 2))
                        .until(SpaceIncidents::isDense));
    }

    private static CallResult<PutResponse> put(Scene scene, String name) {
        return scene.client(0).put(PREFIX + name, VALUE);
    }

    /** Puts this many large values, or until one is refused for lack of space. */
    private static void fill(Scene scene, IntFunction<String> names, int count) {
        for (int i = 0; i < count; i++) {
            if (put(scene, names.apply(i)) instanceof CallResult.Failed<?> failed && !failed.unknownOutcome()) return;
        }
    }

    private static void runAway(Scene scene) {
        fill(scene, Integer::toString, 2 * VALUES_IN_QUOTA);
        AtomicLong next = new AtomicLong();
        scene.repeatRequest(() -> {
            var _ = put(scene, "more-" + next.incrementAndGet());
            Waiting.pause(Duration.ofMillis(100));
        });
    }

    private static void clearPrefix(Scene scene) throws Exception {
        scene.step(Scene::stopBadClients);
        Runbooks.etcdctl(scene, 0, "del", "--prefix", PREFIX);
        Runbooks.reclaim(scene);
    }

    /** One connection to the leader lists 4 MB and writes, many calls at a time. */
    private static void flood(Scene scene) {
        RangeRequest list = Kv.prefix(PREFIX).build();
        EtcdClient client = scene.client(0);
        for (int call = 0; call < FLOOD_CALLS; call++) {
            scene.repeatRequest(() -> client.call(list, Empty.parser()));
            // An empty deletion goes through the log, but does not fill the database.
            scene.repeatRequest(() -> client.delete(Kv.delete(PREFIX + "absent").build()));
        }
        scene.superviseFor(Scene.PATIENCE);
    }

    private static void fragment(Scene scene) {
        var all = Kv.delete(PREFIX, PREFIX + "~").build();
        long revision = EtcdClient.await("a deletion", () -> scene.client(0).delete(all))
                .getHeader()
                .getRevision();
        scene.client(0).compact(revision, false).orThrow();
    }

    private static boolean isDense(Scene scene) {
        return scene.serviceable().stream()
                .allMatch(member -> scene.client(member).status() instanceof CallResult.Done<StatusResponse>(var status)
                        && status.getDbSize() < Scene.QUOTA_BYTES / 8);
    }
}
