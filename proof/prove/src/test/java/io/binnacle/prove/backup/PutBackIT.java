package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.etcdbrctl.fixture.ShopCluster;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.restore.Database;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that compare a backup with a running member, whose limits are below etcd's defaults. */
final class PutBackIT {
    private static final int TXN_OPS_MAX = 100;
    private static final List<String> FLAGS = List.of(
            "--unsafe-no-fsync",
            "--max-txn-ops=" + TXN_OPS_MAX,
            "--max-request-bytes=100000",
            "--heartbeat-interval=10",
            "--election-timeout=50");

    private final BackupFolder folder;

    @AutoClose
    private final Node member;

    private final EtcdClient client;
    private String address;

    PutBackIT(@TempDir Path temp) throws StartFailure {
        folder = new BackupFolder(temp);
        member = Node.serving(Needs.etcd37().server(), ServerSetup.recorded(temp.resolve("member"), FLAGS));
        address = member.address();
        client = member.client();
    }

    @Test
    void aNamespaceComesBackWithItsLeasesAndNothingElseChanges() {
        backUp();
        for (String kind : List.of("pods", "services/specs", "example.com/widgets")) {
            put("/registry/" + kind + "/shop/a", kind);
        }
        put("/registry/namespaces/shop", "namespace");
        client.grant(7, 9000).orThrow();
        client.write(Kv.put("/registry/events/shop/e", "event").setLease(7));
        Map<String, String> shop = everything();
        for (String other : List.of("pods/shop2/a", "pods/other/shop", "minions/shop", "example.com/gadgets/shop")) {
            put("/registry/" + other, "other");
        }
        backUp();
        deleteAll();
        client.revoke(7).orThrow();
        put("/registry/pods/shop/new", "new");
        backUp();

        String moment = " --before-change-of /registry/namespaces/shop";
        assertThat(run(0, "restore --dry-run -o json" + moment))
                .contains("{\"namespace\":\"shop\",\"keys\":5,\"added\":5,\"changed\":0,\"removed\":1}");
        String line = "put-back -o json --namespace shop" + moment;
        assertThat(run(0, line + " --dry-run --yes --leases drop")).contains("\"added\":4", "\"leasedOmitted\":1");
        assertThat(run(1, line)).contains("nothing was written");
        assertThat(everything()).hasSize(1);
        assertThat(run(0, line + " --yes")).contains("\"newerKept\":1", "\"written\":5");
        assertThat(run(0, line + " --yes --delete-newer")).contains("\"unchanged\":5", "\"written\":1");
        assertThat(everything()).isEqualTo(shop);
        LeaseTimeToLiveResponse lease = client.timeToLive(7).orThrow();
        assertThat(lease.getGrantedTTL()).isEqualTo(9000);
        assertThat(lease.getKeysCount()).isOne();
    }

    @Test
    void manyKeysFitTheServersLimitsAndAConcurrentChangeSurvives() {
        for (int batch = 0; batch < 101; batch++) {
            String prefix = "/k/" + batch + "/";
            client.write(Kv.puts(0, TXN_OPS_MAX, key -> Kv.put(prefix + key, "old")));
        }
        for (int key = 0; key < 12; key++) put("/k/large" + key, "x".repeat(90_000));
        Map<String, String> expected = everything();
        backUp();
        deleteAll();
        @SuppressWarnings("InputStreamSlowMultibyteRead") // the answer is read byte by byte
        InputStream slowToAnswer = new ByteArrayInputStream("yes\n".getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read() {
                if (pos == 0) put("/k/50/50", "theirs");
                return super.read();
            }
        };
        assertThat(run(1, "put-back --prefix /k/ --latest", slowToAnswer))
                .containsOnlyOnce("skipped\t")
                .contains("skipped\t/k/50/50\tit changed after the diff");
        expected.put("/k/50/50", "theirs");
        assertThat(everything()).isEqualTo(expected);
        assertThat(run(0, "diff latest live -o json"))
                .contains("{\"added\":0,\"changed\":1,\"removed\":0,\"unchanged\":10111}");
    }

    @Test
    void anEncryptedValueNeedsItsEncryptionKeyToBeInUse() {
        put("/registry/secrets/a/s", "k8s:enc:aescbc:v1:key1:cipher");
        backUp();
        put("/registry/secrets/a/s", "k8s:enc:aescbc:v1:key10:cipher");
        put("/registry/configmaps/a/c", "k8s:enc:aescbc:v1:key1:cipher");
        String line = "put-back --etcd-key /registry/secrets/a/s --latest --yes";
        assertThat(run(1, line))
                .contains("no live value is encrypted with k8s:enc:aescbc:v1:key1 ")
                .doesNotContain("cipher");
        assertThat(run(0, line + " --dry-run --allow-unused-encryption-key")).contains("level=warning");
        put("/registry/secrets/b/t", "k8s:enc:aescbc:v1:key1:other");
        run(0, line);
        assertThat(everything()).containsEntry("/registry/secrets/a/s", "k8s:enc:aescbc:v1:key1:cipher");
        assertThat(run(1, "put-back --etcd-key /typo --latest")).contains("no such key");
        assertThat(run(1, "put-back --prefix= --latest")).contains("--prefix is empty");
    }

    @Test
    void aNamespaceComesBackFromBeforeItsDeletionWithOwnersFirst() throws IOException {
        backUp();
        Map<String, String> whole;
        try (Database shop = Database.open(ShopCluster.snapshot(folder.directory()))) {
            shop.changes(2, 723, this::repeat);
            for (int skipped = 724; skipped <= 906; skipped++) put("/too-large", "");
            shop.changes(907, 953, this::repeat);
            whole = everything();
            backUp();
            assertThat(run(1, "put-back --namespace staging --before-deletion")).contains("has no deletion");
            shop.changes(954, 1014, this::repeat);
        }
        backUp();
        whole.keySet().removeIf(key -> !key.contains("/staging"));

        assertThat(run(1, "put-back --namespace staging --before-change-of /registry/namespaces/staging"))
                .contains("already being deleted", "--before-deletion");
        assertThat(run(1, "put-back --namespace staging --before-deletion"))
                .containsPattern("(?m)^revision +953$")
                .containsPattern("Write these 16 changes to cluster \\p{XDigit}+ at " + address);
        long before = client.everything().getHeader().getRevision();
        run(0, "put-back --namespace staging --before-deletion --yes");
        assertThat(everything()).containsAllEntriesOf(whole);
        backUp();
        assertThat(folder.require("log", "--since=" + (before + 1)))
                .containsSubsequence(
                        "/namespaces/", "/secrets/", "/deployments/", "/endpointslices/", "/replicasets/", "/pods/");
    }

    private void repeat(boolean delete, KeyValue pair) {
        String key = pair.key().toUtf8();
        ByteString value = ByteString.copyFrom(pair.value().asByteBuffer());
        client.write(delete ? Kv.delete(key) : Kv.put(key, "").setValue(value));
    }

    @Test
    void bothPrefixesOfOpenShiftAreLearned() {
        put("/kubernetes.io/namespaces/shop", "{\"kind\":\"Namespace\"}");
        put("/openshift.io/routes/shop/r", "{\"apiVersion\":\"route.openshift.io/v1\"}");
        Map<String, String> shop = everything();
        backUp();
        deleteAll();
        assertThat(run(0, "diff latest live --namespace shop")).contains(shop.keySet());
        assertThat(run(0, "restore --dry-run -o json")).contains("{\"namespace\":\"shop\",\"keys\":2");
        backUp();
        assertThat(run(0, "log --namespace shop")).contains(shop.keySet());
        assertThat(run(1, "put-back --namespace shpo --latest")).contains("under /kubernetes.io/ and /openshift.io/");
        run(0, "put-back --namespace shop --before-deletion --yes");
        assertThat(everything()).isEqualTo(shop);
    }

    @Test
    void anotherPrefixIsNamed() {
        put("/kubernetes.io/namespaces/shop", "namespace");
        put("/openshift.io/routes/shop/r", "route");
        backUp();
        assertThat(run(1, "put-back --namespace shop --latest"))
                .contains("try --kubernetes-prefix /kubernetes.io or --kubernetes-prefix /openshift.io");
        assertThat(run(0, "put-back --namespace shop --latest --kubernetes-prefix /kubernetes.io"))
                .contains("left out", "--kubernetes-prefix /openshift.io");
    }

    @Test
    void anotherClustersBackupIsWrittenOnlyOnRequest(@TempDir Path temp) throws StartFailure {
        put("/k", "ours");
        backUp();
        var setup = ServerSetup.recorded(temp.resolve("other"), FLAGS).plus(List.of("--initial-cluster-token=other"));
        try (Node other = Node.serving(Needs.etcd37().server(), setup)) {
            address = other.address();
            String line = "put-back --etcd-key /k --latest --yes";
            assertThat(run(1, line)).contains("the backup is of cluster", address, "--allow-other-cluster");
            assertThat(run(0, line + " --allow-other-cluster -o json")).contains("\"written\":1");
        }
    }

    private void backUp() {
        folder.backUp(address);
    }

    private void put(String key, String value) {
        client.put(key, value).orThrow();
    }

    private void deleteAll() {
        client.write(Kv.delete("/", "0"));
    }

    private Map<String, String> everything() {
        Map<String, String> all = new TreeMap<>();
        client.everything()
                .getKvsList()
                .forEach(pair ->
                        all.put(pair.getKey().toStringUtf8(), pair.getValue().toStringUtf8()));
        return all;
    }

    private String run(int exit, String line) {
        return run(exit, line, InputStream.nullInputStream());
    }

    private String run(int exit, String line, InputStream in) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.addAll(line.startsWith("log ") ? folder.flags() : folder.flags("--endpoints=" + address));
        ToolRun run = InProcessTool.run(Etcdbrctl::run, folder.directory(), words, in);
        assertThat(run.exit()).as(run.stdout()).isEqualTo(exit);
        return run.stdout();
    }

    @Test
    void aKeyOnALivingLeaseIsWrittenOnlyOnRequest() {
        put("/pg/leader", "dead");
        Map<String, String> old = everything();
        backUp();
        client.grant(8, 9000).orThrow();
        client.write(Kv.put("/pg/leader", "living").setLease(8));
        Map<String, String> held = everything();

        String line = "put-back -o json --prefix /pg/ --latest --yes";
        assertThat(run(1, line)).contains("\"heldOmitted\":1", "--with-held");
        assertThat(everything()).isEqualTo(held);
        run(0, line + " --with-held");
        assertThat(everything()).isEqualTo(old);
    }
}
