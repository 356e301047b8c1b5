package io.binnacle.prove.cluster;

import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.ServerLog;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.List;

/** The steps required before 3.7 servers can hand their data directories over to etcd 3.6. Thread-safe. */
public final class Downgrade {
    private static final Duration STEP_MAX = Duration.ofSeconds(30);

    private Downgrade() {}

    /** Enables the downgrade through any member. */
    public static void enable(EtcdClient client) {
        client.call(Kv.downgrade(DowngradeAction.ENABLE, "3.6")).orThrow();
    }

    /**
     * Waits until a member's directory can be handed over: its storage version has been lowered, and a snapshot covers
     * all earlier entries, since 3.6 rejects 3.7 entries.
     */
    public static void awaitReady(EtcdClient client, ServerLog log) {
        awaitStorageVersion(client, "3.6.0");
        Waiting.until("a snapshot after the lower cluster version", STEP_MAX, () -> {
            List<String> lines = log.lines();
            return lastWith(lines, "saved snapshot to disk") > lastWith(lines, "updated cluster version");
        });
    }

    private static int lastWith(List<String> lines, String text) {
        int at = lines.size() - 1;
        while (at >= 0 && !lines.get(at).contains(text)) at--;
        return at;
    }

    /** Waits until a member reports the given storage version. */
    public static void awaitStorageVersion(EtcdClient client, String version) {
        Waiting.until(
                "storage version " + version,
                STEP_MAX,
                () -> client.status().orThrow().getStorageVersion().equals(version));
    }
}
