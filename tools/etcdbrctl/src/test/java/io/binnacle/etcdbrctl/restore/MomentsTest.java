package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.BaseFile;
import io.binnacle.archive.History;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.command.CommandFailure;
import io.binnacle.etcdbrctl.fixture.PodBackups;
import io.binnacle.etcdbrctl.fixture.ShopCluster;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.RestorePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding and naming a moment, in the {@link PodBackups} and in a snapshot of the {@link ShopCluster}. */
@Tag("slow")
final class MomentsTest {
    private static final Instant TAKEN = Instant.parse("2026-12-26T08:27:23Z");

    private final Site site;

    MomentsTest(@TempDir Path temp) throws IOException {
        site = Site.withPodBackups(temp);
    }

    /** Replaces the bucket with the snapshot, whose history has no times. */
    private void kubernetes(long namedRevision) throws IOException {
        for (var object : site.store().list("", "")) site.store().delete(object.name());
        Path file = ShopCluster.snapshot(site.root);
        site.archive()
                .beginTimeline(
                        History.inTrunk(site.archive(), 7, ""),
                        new BaseFile(file, true, namedRevision, TAKEN, false),
                        Observation.NONE);
    }

    @Test
    void aKeysChangesHaveTheTimesThatRestoreThem() throws IOException {
        Site.Run run = site.run("log --etcd-key /leased");
        assertThat(run.number("updated")).isOne();
        String time = run.out().replaceAll("(?s).*?\"revision\":65,\"time\":\"([^\"]*)\".*", "$1");
        assertThat(site.run("restore --dry-run --to-time " + time).number("revision"))
                .isEqualTo(65);
        assertThat(site.run("log --etcd-key /leased --since 1 --output table").out())
                .containsPattern("(?m)^-- times with < are upper bounds, from revision 2 on: they come from v2/Full")
                .containsPattern("(?m)^<\\S+Z +22  created +/leased$")
                .containsPattern("(?m)^\\S+\\.\\d{3}Z +65  updated +/leased$")
                .doesNotContain("two");
        assertThat(site.run("log --prefix /typo").err()).contains("no change was found", "--since 1");
        assertThat(site.run("log --since 9 --until 5").failure()).contains("lies after");
        assertThat(site.run("log --until 2026-05-04T03:00").failure()).contains("has no zone");
    }

    @Test
    void theSummaryShowsANamespacesDeletionAndKeysStayText() throws IOException {
        kubernetes(1056);
        assertThat(site.run("log --summary --output table").out())
                .contains("namespace staging marked for deletion, and 16 keys of it deleted (revisions 954 to 1000)")
                .contains("before 2026-12-26T08:27:24Z: namespace staging")
                .doesNotContain("/registry/leases");
        assertThat(site.run("log --deletions --namespace staging --output table")
                        .out())
                .containsPattern("KEY\n-- times with <.*\n\\S+ +954  terminating  /registry/namespaces/staging\n");
        assertThat(site.run("log --since 1052 --until 1055 --output table").out())
                .contains("\\xff")
                .doesNotContain("\uFFFD");
        assertThat(site.run("log --since 1052 --until 1055").out()).contains("keyBase64");
    }

    @Test
    void aDiffShowsObjectsAsYamlAndSecretsOnlyWhenAsked() throws IOException {
        kubernetes(1056);
        String web = "diff 679 680 --etcd-key /registry/deployments/shop/web --show-diff";
        assertThat(site.run(web + " --output table").out()).contains("\n    -  replicas: 2\n    +  replicas: 3\n");
        assertThat(site.run(web).out()).contains("\"diff\":\"@@ -");

        String secret = "diff 1040 1056 --etcd-key /registry/secrets/shop/under-aescbc --output table --show-diff";
        String keys = " --encryption-config " + ShopCluster.encryptionConfig(site.root);
        assertThat(site.run(secret).out()).contains("encrypted as k8s:enc:aescbc:v1:aescbc-1");
        assertThat(site.run(secret + keys).out()).contains("+kind: Secret", ": (hidden)");
        assertThat(site.run(secret + keys + " --show-values").out())
                .contains("+kind: Secret")
                .doesNotContain("(hidden)");
        assertThat(site.run(secret + " --encryption-config missing.yaml").failure())
                .contains("missing.yaml: no such file");
        assertThat(site.run("diff 1040 1056" + keys).failure()).contains("needs --show-diff");
    }

    @Test
    void aRehearsalPrintsNoTimeAndNoClusterIdThatItDoesNotKnow() throws IOException {
        kubernetes(1056);
        assertThat(site.run("restore --dry-run --to-revision 953 --bump-revision 0 --output table")
                        .out())
                .containsPattern("time +not recorded; before 2026-12-26T08:27:24Z")
                .containsPattern("compact revision +none")
                .containsPattern("(?m)^staging +16$")
                .doesNotContain("cluster id");
        JsonNode whole = site.run("restore --dry-run").json();
        assertThat(whole.get("time").asText()).isEqualTo(TAKEN.toString());
    }

    @Test
    void aLargeNumberIsUnixTimeUnlessABackupHasThatRevision() throws IOException, CommandFailure {
        long seconds = 1_700_000_000;
        List<Timeline> small = site.archive().catalog().timelines();
        assertThat(RestorePoint.parse("1700000000", small)).isEqualTo(new Target.Time(Instant.ofEpochSecond(seconds)));
        assertThat(RestorePoint.parse("9000000000", small)).isEqualTo(new Target.Revision(9_000_000_000L));
        kubernetes(seconds + 5);
        List<Timeline> large = site.archive().catalog().timelines();
        assertThat(RestorePoint.parse("1700000000", large)).isEqualTo(new Target.Revision(seconds));
        assertThat(RestorePoint.parse("@1700000000", large)).isInstanceOf(Target.Time.class);
    }

    @Test
    void rowsLineUpOnATerminal() {
        DiffRows rows = new DiffRows(DiffRows.Layout.COLUMNS, false, null);
        KeyValue pair = new KeyValue(Bytes.utf8("/k\033"), 2, 2, 1, Bytes.utf8("v"), 0);
        String added = rows.line(new Difference(null, pair));
        assertThat(added).endsWith("  \"/k\\x1b\"").hasSameSizeAs(rows.skipped(pair.key(), "it changed"));
    }
}
