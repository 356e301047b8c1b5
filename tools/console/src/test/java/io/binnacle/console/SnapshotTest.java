package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.format.Change;
import io.binnacle.etcdbrctl.fixture.ShopCluster;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console on a snapshot of the {@link ShopCluster}, whose story is known. */
@Tag("slow")
class SnapshotTest {
    @TempDir
    static Path directory;

    private static Path file;
    private static byte[] before;
    private static RunningConsole console;

    @BeforeAll
    static void start() throws IOException {
        file = ShopCluster.snapshot(directory);
        before = Files.readAllBytes(file);
        console = RunningConsole.start("--snapshot", file);
    }

    @AfterAll
    static void theFileIsAsItWas() throws IOException {
        if (console == null) return;
        console.close();
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void theTreeHasEveryKeyOnceWhateverThePageSize() {
        List<String> keys = new ArrayList<>();
        JsonNode root = console.tree();
        assertThat(walk("", keys)).isEqualTo(root.get("bytes").asLong());
        assertThat(keys).hasSize(332).doesNotHaveDuplicates().contains("/app//empty/", "/app/binary\\x00\\xff");
        assertThat(root.get("keys").asLong()).isEqualTo(332);
        assertThat(console.get("/api/key", "key", "/app/binary\\x00\\xff").status())
                .isEqualTo(200);
    }

    private static long walk(String prefix, List<String> keys) {
        long bytes = 0;
        for (String from = ""; from != null; ) {
            JsonNode page = console.tree("prefix", prefix, "from", from, "limit", 17);
            for (JsonNode child : page.get("children")) {
                String key = child.get("key").asText();
                bytes += child.get("bytes").asLong();
                if (child.get("folder").asBoolean()) {
                    assertThat(walk(key, keys)).isEqualTo(child.get("bytes").asLong());
                } else {
                    keys.add(key);
                }
            }
            from = page.get("next").textValue();
        }
        return bytes;
    }

    @Test
    void aKeyIsShownAsItWasAtAnyRevision() {
        String web = "/registry/deployments/shop/web";
        assertThat(text(web, 396)).contains("kind: Deployment", "replicas: 2", ":1.0");
        assertThat(text(web, 680)).contains("replicas: 3", ":2.0");
        assertThat(text("/registry/configmaps/shop/flags", 1009)).contains("name: flags");
        assertThat(console.get("/api/key", "key", "/registry/configmaps/shop/flags", "at", 1010)
                        .status())
                .isEqualTo(404);
    }

    private static String text(String key, long revision) {
        return console.get("/api/key", "key", key, "at", revision).textAt("/value/text");
    }

    @Test
    void theDeletedNamespaceIsABurstAndIsWholeJustBeforeIt() {
        JsonNode timeline = console.timeline();
        assertThat(timeline.get("last").asLong()).isEqualTo(1056);
        assertThat(timeline.get("bursts"))
                .filteredOn(burst -> burst.get("group").asText().equals("wholeNamespace"))
                .singleElement()
                .satisfies(burst -> assertThat(burst.toString()).contains("staging", "\"first\":954", "\"last\":1000"));
        assertThat(console.get("/api/usage", "namespace", "staging", "at", 953).numberAt("/keys"))
                .isEqualTo(15 + 1);
        assertThat(console.get("/api/usage", "namespace", "staging").numberAt("/keys"))
                .isZero();
        assertThat(console.get("/api/changes", "kind", "deleted", "prefix", "/registry/namespaces/")
                        .text())
                .contains("\"revision\":1000", "/registry/namespaces/staging");
    }

    @Test
    void theRenewalsOfLeasesGiveRevisionsATime() {
        console.tree(); // a moment has no time until the changes are read
        String time = console.get("/api/moment", "at", 953).textAt("/time");
        long revision = console.get("/api/moment", "at", time).numberAt("/revision");
        assertThat(revision).isBetween(853L, 953L);
        assertThat(console.get("/api/moment", "at", "2001-01-01T00:00:00Z").status())
                .isEqualTo(410);
    }

    @Test
    void usageNamesTheLargestAndTheMostRewrittenKeys() {
        JsonNode usage = console.get("/api/usage", "by", "kind").ok();
        KeyValue largest = puts("/registry/configmaps/shop/price-list").getLast();
        assertThat(usage.at("/largest/0/key").asText()).isEqualTo(largest.key().toUtf8());
        assertThat(usage.at("/largest/0/bytes").asLong())
                .isEqualTo(largest.key().length() + largest.value().length());
        String leader = "/registry/leases/kube-system/kube-controller-manager";
        assertThat(usage.at("/rewritten/0/key").asText()).isEqualTo(leader);
        assertThat(usage.at("/rewritten/0/writes").asLong())
                .isEqualTo(puts(leader).size());
        assertThat(usage.at("/rewritten/1/writes").asLong()).isEqualTo(121);
        assertThat(usage.get("shares").findValuesAsText("name")).contains("pods", "configmaps");
    }

    private static List<KeyValue> puts(String key) {
        return ShopCluster.changes().stream()
                .map(Change::pair)
                .filter(pair -> pair.key().toUtf8().equals(key))
                .toList();
    }

    @Test
    void liveDataAndHistoryAddUpToAllThatWasWritten(@TempDir Path copy) throws IOException {
        long[] written = {0};
        long[] changes = {0};
        try (Database database = Database.open(ShopCluster.snapshot(copy))) {
            database.changes(1, 1056, (_, pair) -> {
                written[0] += pair.key().length() + pair.value().length();
                changes[0]++;
            });
        }
        JsonNode usage = console.get("/api/usage").ok();
        assertThat(usage.get("liveBytes").asLong() + usage.get("historyBytes").asLong())
                .isEqualTo(written[0]);

        JsonNode heat = console.get("/api/heat").ok();
        long counted = 0;
        for (JsonNode row : heat.get("rows")) {
            assertThat(row.get("writes")).hasSameSizeAs(heat.get("columns"));
            for (JsonNode writes : row.get("writes")) counted += writes.asLong();
        }
        assertThat(counted).isEqualTo(changes[0]);
        assertThat(heat.get("rows").findValuesAsText("name")).contains("/registry/leases/");
    }

    @Test
    void aSearchLooksIntoDecodedValuesOfTheMoment() {
        List<JsonNode> then =
                console.get("/api/search", "q", "reason: oomkilled", "at", 652).lines();
        assertThat(then)
                .filteredOn(line -> line.get("type").asText().equals("match"))
                .extracting(line ->
                        line.get("key").asText() + " " + line.get("match").asText())
                .containsExactly("/registry/pods/shop/web-7686c4d56c-9j6xw reason: OOMKilled");
        assertThat(console.get("/api/search", "q", "reason: oomkilled", "at", 651)
                        .text())
                .doesNotContain("\"match\"");

        JsonNode end =
                console.get("/api/search", "q", "/", "in", "keys").lines().getLast();
        assertThat(end.get("done").asLong()).isEqualTo(200);
        List<JsonNode> rest = console.get(
                        "/api/search",
                        "q",
                        "/",
                        "in",
                        "keys",
                        "from",
                        end.get("next").asText())
                .lines();
        assertThat(rest.getLast().get("done").asLong()).isEqualTo(132);
    }

    @Test
    void aFileHasLeasesButNoMembers() {
        assertThat(console.get("/api/leases").text()).contains("\"grantedSeconds\":15", "/registry/masterleases/");
        assertThat(console.get("/api/access").ok().get("enabled").asBoolean()).isFalse();
        assertThat(console.get("/api/cluster").numberAt("/snapshot/revision")).isEqualTo(1056);
        assertThat(console.get("/api/series").status()).isEqualTo(501);
        assertThat(console.post("/api/undo/plan", Map.of("namespace", "staging"))
                        .status())
                .isEqualTo(501);
    }

    @Test
    void whatIsNoDatabaseIsRefusedWithAdvice(@TempDir Path empty) throws IOException {
        assertThat(RunningConsole.refusal("--snapshot", Files.writeString(directory.resolve("notes.md"), "# Notes\n")))
                .contains("etcdctl snapshot save");
        assertThat(RunningConsole.refusal("--snapshot", empty)).contains("no file", "member/snap/db");
    }

    @Test
    void aChangeWithoutATimeSaysAboutWhenItWasMade() {
        String web = "/registry/deployments/shop/web";
        for (JsonNode change : List.of(
                console.get("/api/changes", "prefix", web).ok().at("/changes/0"),
                console.get("/api/history", "key", web).ok().at("/revisions/0"))) {
            assertThat(change.get("time").isNull()).isTrue();
            assertThat(change.path("about").asText()).startsWith("2026-");
        }
    }

    @Test
    void revealingIsLoggedOrRefusedAndATokenFromAFileIsNotPrinted() throws IOException {
        String web = "/registry/deployments/shop/web";
        console.get("/api/key", "key", web, "reveal", true).ok();
        assertThat(console.log()).contains("revealed " + web);
        String token = "t".repeat(32);
        Path tokenFile = Files.writeString(directory.resolve("token"), "\uFEFF" + token + "\r\n");
        Object[] flags = {"--snapshot", file, "--no-reveal", "--mask=/web$", "--token-file", tokenFile};
        UnaryOperator<String> complete = printed -> {
            assertThat(printed).doesNotContain(token);
            return printed.replace("TOKEN", token);
        };
        try (RunningConsole strict = RunningConsole.signIn(complete, HttpClient.newBuilder(), flags)) {
            assertThat(strict.get("/api/key", "key", web).text()).contains("spec: (hidden)");
            for (String path : List.of("/api/key", "/api/diff", "/api/export")) {
                assertThat(strict.get(path, "key", web, "from", 953, "reveal", true)
                                .status())
                        .isEqualTo(403);
            }
        }
        Files.writeString(tokenFile, token, StandardCharsets.UTF_16);
        assertThat(RunningConsole.refusal(flags)).contains("save it as UTF-8");
        Files.writeString(tokenFile, "short");
        assertThat(RunningConsole.refusal(flags)).contains("32 to 256");
        assertThat(RunningConsole.refusal("--snapshot", file, "--mask=(")).contains("no regular expression");
    }

    @Test
    void aNamespaceIsExportedWithoutWhatTheClusterAddedAndWithSecretsOnlyOnRequest() throws IOException {
        Path packed = directory.resolve("snapshot.db.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(before);
        }
        String from = "--snapshot=" + packed;
        Run plain = Run.of("export", from, "--namespace=staging", "--at=953");
        assertThat(plain.ok())
                .startsWith("apiVersion: v1\nkind: Namespace\n")
                .contains("kind: Deployment", "kind: Service\n")
                .doesNotContain("kind: Secret", "kind: Pod", "kind: ReplicaSet", "kind: Endpoint", "kind: Event")
                .doesNotContain("uid:", "status:", "resourceVersion", "clusterIP", "kube-root-ca");
        assertThat(plain.err()).contains("hold secrets: 1", "/registry/secrets/staging/");
        assertThat(console.get("/api/export", "namespace", "staging", "at", 953, "reveal", true)
                        .text())
                .contains("kind: Secret")
                .doesNotContain("(hidden)");
        assertThat(console.log()).contains("revealed namespace staging");
        assertThat(Run.of("export", from, "--namespace=staging", "--at=960").failure())
                .contains("being deleted");
        assertThat(Run.of("export", from, "--namespace=shop", "--show-secrets").refusal())
                .contains("--encryption-config");
        assertThat(console.get("/api/key", "key", "/registry/secrets/shop/plain", "as", "base64")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void objectsHaveKubectlsNamesAndColumns() {
        assertThat(console.get("/api/kinds").ok().findValuesAsText("resource"))
                .contains("nodes", "services")
                .doesNotContain("minions");
        assertThat(console.get("/api/kinds", "namespace", "shop").text())
                .contains("\"/registry/pods/shop/\",\"count\":6")
                .doesNotContain("nodes", "staging");
        JsonNode pods = console.get("/api/objects", "prefix", "/registry/pods/shop/web-", "at", 652, "troubled", true)
                .ok();
        assertThat(pods.get("rows")).singleElement().asString().contains("9j6xw", "\"0/1\",\"OOMKilled\"", "node-");
        JsonNode events = console.get(
                        "/api/objects", "prefix", "/registry/events/", "name", "9j6xw", "sort", "Last seen")
                .ok();
        assertThat(events.findValues("cells").reversed())
                .hasSizeGreaterThan(1)
                .allMatch(cells -> cells.get(3).asText().equals("pod/web-7686c4d56c-9j6xw"))
                .map(cells -> Instant.parse(cells.get(4).asText()).getEpochSecond())
                .isSorted();
    }

    @Test
    void historyFoldsLeasesEventsAndStatusAndKeepsWhatPeopleChanged() {
        JsonNode changes = Await.until(
                () -> console.get("/api/changes", "namespace", "shop", "fold", true, "summaries", true, "limit", 1000)
                        .ok(),
                one -> !one.get("pending").asBoolean());
        assertThat(changes.findValuesAsText("summary"))
                .contains("spec.replicas: 2 → 3")
                .noneMatch(one -> one.startsWith("status.readyReplicas"));
        assertThat(changes.findValuesAsText("key")).allMatch(key -> key.contains("/shop") && !key.contains("/events/"));
        assertThat(changes.get("changes").size() + changes.get("folded").asInt())
                .isEqualTo(console.get("/api/changes", "namespace", "shop", "limit", 1000)
                        .ok()
                        .get("changes")
                        .size());
    }

    @Test
    void anAuditLogNamesWhoDeletedAKey(@TempDir Path logs) throws IOException {
        Files.writeString(logs.resolve("m1.log"), """
            {"time":"2030-01-01T00:00:00.120Z","index":9,"op":"delete","key":"/a","revision":7,"user":"u","run":"1"}
            """);

        try (RunningConsole audited = RunningConsole.start("--snapshot", file, "--audit-log", logs)) {
            assertThat(authors(audited, 7).at("/records/0").asText())
                    .isEqualTo("deleted by u, at 2030-01-01T00:00:00Z");
            assertThat(authors(audited, 8).get("records")).isEmpty();

            Files.writeString(logs.resolve("m2.log.age"), "age-encryption.org/v1");
            assertThat(authors(audited, 8).at("/unreadable/0").asText()).contains("m2.log.age: it is encrypted");
        }
    }

    private static JsonNode authors(Caller audited, long revision) {
        return audited.get("/api/authors", "key", "/a", "revision", revision).json();
    }
}
