package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.client.HttpPage;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.status.Scrape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the console does on a running member, whichever program that is. Each test has a member of its own. */
abstract class ClusterCases {
    private static final String NAMESPACE = "/registry/namespaces/shop";

    @TempDir
    Path directory;

    private String endpoint;
    private Writer writer;

    /** Starts a member with its data in {@link #data}, and returns its endpoint. */
    abstract String startMember() throws IOException;

    /** Stops it cleanly, if it runs. */
    abstract void stopMember();

    abstract Path data();

    /** The word of the status for the program. */
    abstract String server();

    @BeforeEach
    void start() throws IOException {
        endpoint = startMember();
        writer = new Writer(endpoint);
    }

    @AfterEach
    void stop() {
        if (writer != null) writer.close();
        stopMember();
    }

    private RunningConsole console(Object... flags) {
        return RunningConsole.start(
                Stream.concat(Stream.of("--endpoints", endpoint, "--command-timeout=60s"), Arrays.stream(flags))
                        .toArray());
    }

    private Path backups() {
        return directory.resolve("backups");
    }

    @Test
    void countsAndSizesAreTheClustersAtEveryRevisionAlthoughKeysChangeDuringTheScan() {
        Random random = Seed.random();
        writer.fill(3000, at -> "/k/" + at % 7 + "/" + at, "first");
        List<Long> revisions = new ArrayList<>();
        for (int step = 0; step < 20; step++) revisions.add(change(random));
        try (RunningConsole console = console()) {
            JsonNode early = console.get("/api/tree", "prefix", "/k/").ok();
            assertThat(early.get("children").findValuesAsText("name")).startsWith("0/");
            for (int step = 0; step < 150; step++) revisions.add(change(random));
            console.tree();
            for (int step = 0; step < 30; step++) revisions.add(change(random));
            for (int at = 0; at < revisions.size(); at += 10) assertCounts(console, revisions.get(at));
            assertCounts(console, revisions.getLast());
        }
    }

    private long change(Random random) {
        String key = "/k/" + random.nextInt(7) + "/" + (10 + random.nextInt(3000));
        return random.nextInt(4) == 0
                ? writer.delete(key.substring(0, 7))
                : writer.put(key, "v".repeat(random.nextInt(99)));
    }

    private void assertCounts(Caller console, long revision) {
        NavigableMap<String, String> pairs = writer.read("/k/", revision);
        JsonNode folder = console.tree("prefix", "/k/", "at", revision);
        assertThat(folder.get("keys").asInt()).as("at %d", revision).isEqualTo(pairs.size());
        for (JsonNode child : folder.get("children")) {
            String prefix = child.get("key").asText();
            assertThat(child.get("bytes").asInt())
                    .as("%s at %d", prefix, revision)
                    .isEqualTo(pairs.subMap(prefix, prefix + "~").entrySet().stream()
                            .mapToInt(pair ->
                                    pair.getKey().length() + pair.getValue().length())
                            .sum());
        }
    }

    @Test
    void previewsAreMaskedBeforeTheyAreCutAndReadFourMebibytesAtMost() {
        writer.put("/p/a", "two\n  lines");
        writer.put("/p/b/inner", "in a folder");
        writer.put("/p/c", "postgres://ada:" + "x".repeat(170) + "@db/shop");
        for (int at = 0; at < 5; at++) writer.put("/p/d" + at, "\0".repeat(1_000_000));
        writer.put("/p/e", "é".repeat(200));
        try (RunningConsole console = console()) {
            String binary = "(binary)";
            assertThat(console.get("/api/previews", "prefix", "/p/").ok().findValuesAsText("text"))
                    .containsExactly("two lines", "(hidden)", binary, binary, binary, binary, "é".repeat(160) + "…");
        }
    }

    @Test
    void changesAppearLiveAndAnEditIsGuardedByItsRevision() {
        long lease = writer.grant(0);
        long first = writer.put("/app/mode", "slow", lease);
        try (RunningConsole console = console("--allow-writes")) {
            console.tree();
            assertThat(console.get("/api/key", "key", "/app/mode").textAt("/editable"))
                    .isEqualTo("slow");
            long second = console.post("/api/put", Map.of("key", "/app/mode", "value", "fast", "modRevision", first))
                    .numberAt("/revision");
            for (String path : List.of("/api/put", "/api/delete")) {
                assertThat(console.post(path, Map.of("key", "/app/mode", "value", "late", "modRevision", first))
                                .status())
                        .isEqualTo(409);
                assertThat(console.post(path, Map.of("key", NAMESPACE, "value", "x", "modRevision", 0))
                                .status())
                        .isEqualTo(403);
            }
            assertThat(writer.read("/", 0)).isEqualTo(Map.of("/app/mode", "fast"));
            assertThat(console.get("/api/leases").ok().at("/leases/0").toString())
                    .contains(Long.toHexString(lease), "\"grantedSeconds\":600", "/app/mode");

            console.post("/api/delete", Map.of("key", "/app/mode", "modRevision", second))
                    .ok();
            JsonNode changes = console.get("/api/changes", "after", first).ok().get("changes");
            assertThat(changes.findValuesAsText("kind")).containsExactly("deleted", "updated");
            assertThat(console.get(
                                    "/api/key",
                                    "key",
                                    "/app/mode",
                                    "at",
                                    changes.at("/1/time").asText())
                            .text())
                    .contains("fast");
            assertThat(console.log())
                    .contains("put /app/mode", "deleted /app/mode")
                    .doesNotContain("fast");
            assertCluster(console);
        }
    }

    private void assertCluster(Caller console) {
        JsonNode cluster = Await.until(
                () -> console.get("/api/cluster").json(),
                one -> one.at("/status/members/0/server").asText().equals(server()));
        assertThat(cluster.at("/space/usedBytes").asLong()).isPositive();
        JsonNode load = Await.until(
                () -> console.get("/api/load").ok().at("/members/0"),
                one -> server().equals("etcd")
                        ? one.toString().contains("runs etcd")
                        : one.get("error").isNull());
        assertThat(load.at("/traffic/clients").isEmpty()).isEqualTo(server().equals("etcd"));
    }

    @Test
    void aDeletedNamespaceIsPutBackFromTheBackupsAfterACompaction() {
        writer.put(NAMESPACE, "{\"kind\":\"Namespace\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"shop\"}}");
        Run.backUp(endpoint, backups());
        writer.fill(5, at -> "/registry/configmaps/shop/c" + at, "{}");
        long whole = writer.put("/registry/configmaps/other/kept", "old");
        Map<String, String> before = writer.read("/registry/", 0);
        writer.put(NAMESPACE, "{\"metadata\":{\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}}");
        writer.delete("/registry/configmaps/shop/");
        writer.delete(NAMESPACE);
        writer.put("/registry/configmaps/other/kept", "new");
        Run.backUp(endpoint, backups());
        writer.compact();

        try (RunningConsole forgetful = console()) {
            assertThat(forgetful.get("/api/tree", "at", whole).text()).contains("gone", "store of backups");
        }
        try (RunningConsole console = console("--store-folder", backups(), "--allow-writes")) {
            JsonNode timeline = console.timeline();
            assertThat(timeline.get("spans").findValuesAsText("from")).containsExactly("backup", "cluster");
            assertThat(timeline.get("bursts").findValuesAsText("group")).contains("wholeNamespace");
            JsonNode then = console.tree("at", whole);
            assertThat(then.get("keys").asInt()).isEqualTo(before.size());
            assertThat(then.at("/shown/from").asText()).isEqualTo("backup");
            assertThat(console.post("/api/undo/plan", Map.of("namespace", "shop", "at", whole + 1))
                            .text())
                    .contains("conflict", "already being deleted");

            JsonNode plan = console.plan(Map.of("namespace", "shop"));
            assertThat(plan.at("/shown/revision").asLong()).isEqualTo(whole);
            assertThat(plan.get("added").asInt()).isEqualTo(6);
            assertThat(writer.read("/registry/", 0)).hasSize(1);
            writer.put("/registry/configmaps/shop/c3", "meanwhile");

            assertThat(console.apply(plan).text()).contains("\"written\":5", "shop/c3");
            assertThat(console.apply(plan).status()).isEqualTo(409);
            before.put("/registry/configmaps/shop/c3", "meanwhile");
            before.put("/registry/configmaps/other/kept", "new");
            assertThat(writer.read("/registry/", 0)).isEqualTo(before);

            stopMember();
            assertThat(console.get("/api/key", "key", "/registry/configmaps/other/kept", "at", whole)
                            .text())
                    .contains("\"old\"");
            assertThat(console.get("/api/tree").status()).isEqualTo(503);
        }
    }

    @Test
    void rootSeesUsersAndRolesAlsoInTheStoppedDirectoryAndOthersAreToldWhatToDo() {
        writer.put("/app/a", "1");
        writer.call(
                Rpc.roleAdd(), AuthRoleAddRequest.newBuilder().setName("root").build());
        Permission read = Permission.newBuilder()
                .setKey(ByteString.copyFromUtf8("/app/"))
                .setRangeEnd(ByteString.copyFromUtf8("/app0"))
                .build();
        writer.call(
                Rpc.roleGrant(),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("root")
                        .setPerm(read)
                        .build());
        writer.requireLogin();
        String users = "\"enabled\":true,\"users\":[{\"name\":\"root\",\"roles\":[\"root\"]}]";
        try (RunningConsole root = console("--user", "root:pw");
                RunningConsole nobody = console()) {
            assertThat(root.tree().get("keys").asInt()).isOne();
            assertThat(root.get("/api/access").text()).contains(users);
            assertCluster(root);
            assertThat(nobody.get("/api/tree").text()).contains("forbidden", "--user");
        }
        assertThat(RunningConsole.refusal("--snapshot", data())).contains("--endpoints");
        stopMember();
        try (RunningConsole stopped = RunningConsole.start("--snapshot", data())) {
            assertThat(stopped.get("/api/access").text())
                    .contains(users, "{\"type\":\"read\",\"shape\":\"prefix\",\"key\":\"/app/\"")
                    .doesNotContain("$2a$");
            assertThat(stopped.tree().get("keys").asInt()).isOne();
        }
    }

    @Test
    void changesThatFitNoResponseArePassedOverAndTheTimelineSaysSo() {
        writer.fill(500, at -> "/k/" + at, "v".repeat(1000));
        writer.delete("/k/");
        writer.put("/last", "1");
        try (RunningConsole console = console("--max-recv-bytes=100000")) {
            assertThat(console.get("/api/changes").ok().findValuesAsText("key")).containsExactly("/last");
            assertThat(console.tree().get("keys").asInt()).isOne();
            assertThat(console.get("/api/timeline").text()).contains("are not listed");
        }
    }

    @Test
    void anUndoWritesLeasedKeysOnlyOnRequestAndLeavesOutWhatIsNamed() {
        long lease = writer.grant(0);
        writer.put("/leased", "old", lease);
        String pod = "/registry/pods/a/b";
        writer.put("/held", "old");
        long at = writer.put(pod, "old");
        writer.delete("/");
        writer.put("/held", "new", lease);
        try (RunningConsole console = console()) {
            BiFunction<String, Object, List<String>> planned = (name, value) -> {
                var body = Map.of("prefix", "/", "at", at, name, value);
                return console.plan(body).get("keys").findValuesAsText("key");
            };
            assertThat(planned.apply("withLeased", true)).containsExactly("/leased", pod);
            assertThat(planned.apply("withHeld", true)).containsExactly("/held", pod);
            assertThat(planned.apply("withoutKeys", "/other\n" + pod)).isEmpty();
            assertThat(planned.apply("withoutKinds", "pods")).isEmpty();
        }
    }

    @Test
    void smallKeysAndTheLeasesInViewTakeFewRequests() throws Exception {
        writer.fill(20_000, at -> "/jobs/" + at, "x");
        for (int id = 1; id <= 9; id++) {
            writer.grant(id);
        }
        writer.put("/a", "", 1);
        try (RunningConsole console = console()) {
            JsonNode leases = console.get("/api/leases", "limit", 1, "id", 7).ok();
            assertThat(leases.findValuesAsText("id")).containsExactly("1", "7");
            assertThat(leases.get("total").asInt()).isEqualTo(9);
            String metrics = HttpPage.get(
                    writer.connection().surveyor().transport(endpoint), "/metrics", TimeUnit.MINUTES.toNanos(1));
            assertThat(Check.present(Scrape.of(metrics))
                            .by("grpc_server_handled_total", "grpc_method")
                            .get("Range"))
                    .isLessThan(100);
        }
    }

    @Test
    void aConsoleWithAPrefixKeepsUpWithOtherKeysButNeitherShowsNorWritesThem() {
        writer.put("/own/a", "1");
        writer.put("/other", "1");
        try (RunningConsole console = console("--prefix=/own/")) {
            assertThat(console.tree().get("keys").asInt()).isOne();
            writer.put("/own/b", "1");
            long last = writer.put("/zone", "1");
            JsonNode changes = console.get("/api/changes").ok();
            assertThat(changes.get("revision").asLong()).isEqualTo(last);
            assertThat(changes.findValuesAsText("key")).containsExactly("/own/b", "/own/a");
            assertThat(console.get("/api/about").text()).contains("/own/");
            for (String path : List.of("/api/key", "/api/history", "/api/diff"))
                assertThat(console.get(path, "key", "/other").text()).contains("outside the console's prefix");
            writer.delete("/own/a");
            assertThat(console.plan(Map.of("prefix", "/own/a", "at", last)).hasNonNull("command"))
                    .isTrue();
            assertThat(console.plan(Map.of("prefix", "/", "at", last)).hasNonNull("command"))
                    .isFalse();
        }
        try (RunningConsole console = console("--prefix=/own/", "--allow-writes")) {
            writer.grant(1);
            writer.put("/leased", "", 1);
            assertThat(List.of(
                            console.post("/api/put", Map.of("key", "/new", "value", "", "modRevision", 0))
                                    .text(),
                            console.post("/api/revoke", Map.of("id", "1", "keys", 1))
                                    .text()))
                    .allMatch(text -> text.contains("outside the console's prefix"));
            assertThat(writer.read("/", 0)).containsKey("/leased").doesNotContainKey("/new");
        }
        assertThat(RunningConsole.refusal("--endpoints", endpoint, "--prefix=/own/", "--store-folder", backups()))
                .contains("drop --prefix");
    }

    @Test
    void anUndoIsUndoneForItsOwnKeysOnlyAndNeverDeletesAllOverKubernetes() {
        writer.put("/c/a", "old");
        long at = writer.put("/c/b", "old");
        writer.delete("/c/a");
        writer.put("/c/b", "new");
        writer.put("/c/z", "new");
        long withObject = writer.put(NAMESPACE, "{}");
        try (RunningConsole console = console("--allow-writes")) {
            String id = undo(console, Map.of("prefix", "/c/", "at", at, "deleteNewer", true));
            assertThat(writer.read("/c/", 0)).isEqualTo(Map.of("/c/a", "old", "/c/b", "old"));
            assertThat(console.log()).contains("prefix /c/ as of revision " + at);
            writer.put("/c/m", "theirs");
            undo(console, Map.of("undo", id));
            assertThat(writer.read("/c/", 0)).isEqualTo(Map.of("/c/b", "new", "/c/m", "theirs", "/c/z", "new"));
            for (String prefix : List.of("/", "/registry/")) {
                var all = Map.of("prefix", prefix, "at", at, "deleteNewer", true);
                assertThat(console.post("/api/undo/plan", all).text()).contains("invalid", "all over Kubernetes");
                assertThat(console.danger(Map.of("prefix", prefix, "at", withObject)))
                        .contains("all over Kubernetes");
            }
        }
    }

    @Test
    void aPlanWarnsOfWritesThatTheUserMayNotMean() {
        writer.put("/c/same", "old");
        writer.put("/c/edited", "old");
        long at = writer.put("/c/gone", "old");
        writer.delete("/c/gone");
        writer.put("/c/edited", "new");
        try (RunningConsole console = console("--allow-writes")) {
            assertThat(console.danger(Map.of("prefix", "/c/", "at", at, "withoutKeys", "/c/same\n/c/gone")))
                    .isEmpty();
            assertThat(console.danger(Map.of("prefix", "/c/", "at", at, "withoutKinds", "Secret")))
                    .contains("nothing is left out for Secret");
            String id = undo(console, Map.of("prefix", "/c/", "at", at, "onlyMissing", true));
            assertThat(writer.read("/c/", 0)).containsEntry("/c/gone", "old").containsEntry("/c/edited", "new");
            writer.put("/c/gone", "theirs");
            assertThat(console.danger(Map.of("undo", id))).contains("later writes", "/c/gone");
            writer.delete("/c/gone");
            undo(console, Map.of("key", "/c/gone", "until", at + 1));
            assertThat(writer.read("/c/", 0)).containsEntry("/c/gone", "old");
            String overwrote = undo(console, Map.of("key", "/c/edited", "at", at));
            writer.delete("/c/edited");
            assertThat(console.danger(Map.of("undo", overwrote))).contains("later writes", "/c/edited");
        }
    }

    private static String undo(Caller console, Map<String, ?> subject) {
        JsonNode plan = console.plan(subject);
        console.apply(plan).ok();
        return plan.get("id").asText();
    }
}
