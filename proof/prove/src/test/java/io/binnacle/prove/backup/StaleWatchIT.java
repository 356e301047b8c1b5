package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.wire.OpenCall;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests of an API server that outlives a restore. {@link KubernetesIT} runs the real one. */
@Covers(
        seconds = 5,
        paths = {"etcdbrctl/restore/", "toolkit/restore/", "mvcc/watch/"})
final class StaleWatchIT {
    private static final String PODS = "/registry/pods/";
    private static final String PODS_END = "/registry/pods0";
    private static final String POD = PODS + "shop/web";

    @LongTest
    @Test
    void revisionsFromBeforeARestoreAreRefusedAndARelistWorks(@TempDir Path temp) throws Exception {
        BackupFolder folder = new BackupFolder(temp);
        try (Node member = Node.serving(Needs.ourServer(), temp.resolve("member"), "--unsafe-no-fsync")) {
            EtcdClient client = member.client();
            long past = update(client, 0, "past").getHeader().getRevision();
            long stored = update(client, past, "stored").getHeader().getRevision();
            folder.backUp(member.address());
            long seen = update(client, stored, "never stored").getHeader().getRevision();

            member.kill();
            folder.require("restore", "--data-dir=member", "--to-revision=" + past);
            member.serve(Needs.ourServer());

            RangeRequest.Builder page = Kv.get(PODS, PODS_END).setLimit(10_000);
            long relisted = client.read(page).getHeader().getRevision();
            for (long revision = past; revision <= seen; revision++) {
                assertThat(client.range(page.setRevision(revision).build()).toString())
                        .contains("has been compacted");
                WatchResponse refusal = watchAfter(client, revision);
                assertThat(refusal.getCanceled()).isTrue();
                assertThat(refusal.getCompactRevision()).isGreaterThan(seen);
            }
            assertThat(update(client, seen, "stale").getSucceeded()).isFalse();
            assertThat(update(client, past, "anew").getSucceeded()).isTrue();
            assertThat(watchAfter(client, relisted).getEvents(0).getPrevKv().getValue())
                    .isEqualTo(Kv.bytes("past"));
        }
    }

    private static TxnResponse update(EtcdClient client, long modRevision, String value) {
        var update = Kv.txn(Kv.op(Kv.put(POD, value))).addCompare(Kv.unchanged(POD, modRevision));
        return client.txn(update.addFailure(Kv.op(Kv.get(POD))).build()).orThrow();
    }

    /** Watches as a watch cache does, and returns the first response after the confirmation. */
    private static WatchResponse watchAfter(EtcdClient client, long revision) {
        OpenCall watch = client.awaitWatch(Kv.watch(PODS, PODS_END)
                .setStartRevision(revision + 1)
                .setPrevKv(true)
                .setProgressNotify(true));
        WatchResponse first = EtcdClient.nextOf(watch);
        watch.cancel();
        return first;
    }
}
