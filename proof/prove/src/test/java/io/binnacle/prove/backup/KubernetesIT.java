package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the users of a real API server see when its store goes back in time while it keeps running. */
@KubernetesTest
final class KubernetesIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";
    private static final String CACHED = MAPS + "?resourceVersion=0";
    private static final String LIST = "get configmaps -n shop -o json";

    private final Path programs = Needs.kubernetes();
    private final BackupFolder folder;
    private final ServerSetup setup;
    private final EtcdClient client;
    private final KubeApiServer api;
    private ServerProcess member;
    private long past;

    KubernetesIT(@TempDir Path temp) throws Exception {
        folder = new BackupFolder(temp);
        setup = ServerSetup.recorded(temp.resolve("member"), List.of("--unsafe-no-fsync"));
        member = ServerProcess.start(Needs.ourServer(), setup);
        client = new EtcdClient(setup.clientAddress(), "");
        api = new KubeApiServer(programs, temp, setup.clientAddress());
    }

    @BeforeEach
    void populate() {
        api.await("/readyz", "ok"::equals);
        api.kubectl("create namespace shop").output();
        create("changed", "first");
        backUp();
        create("deleted", "past");
        change("past");
        api.kubectl("create secret generic password -n shop --from-literal=v=past")
                .output();
        past = client.awaitReads();
    }

    @AfterEach
    void stop() {
        api.close();
        client.close();
        member.close();
    }

    @Test
    void noReaderSeesAStaleObjectAfterARestore() throws Exception {
        RunningTool watcher = loseChanges();
        long seen = client.awaitReads();
        restore("--to-revision=" + past);

        Map<String, String> expected = Map.of("changed", "past", "deleted", "past");
        assertThat(values(LIST)).isEqualTo(expected);
        assertThat(watcher.await(EmbeddedWriter.PATIENCE))
                .as("the exit code of the watch")
                .isZero();
        assertThat(values("get --raw " + CACHED)).isEqualTo(expected);
        JsonNode resumed = json(watchAfter(seen) + "&timeoutSeconds=60");
        assertThat(resumed.at("/object/code").asInt()).as("%s", resumed).isEqualTo(410);

        RunningTool relisted = api.startKubectl(watchAfter(
                json("get --raw " + MAPS).at("/metadata/resourceVersion").asLong()));
        change("anew");
        awaitEvent(relisted, "anew");
    }

    /** The control for the test above. */
    @Test
    void withoutTheBumpEveryReaderKeepsStaleObjects() throws Exception {
        RunningTool watcher = loseChanges();
        long seen = client.awaitReads();
        restore("--to-revision=" + past, "--bump-revision=0", "--mark-compacted=false");
        for (long revision = client.awaitReads(); revision < seen + 100; revision++) {
            client.put("traffic", "").orThrow();
        }
        create("later", "anew");

        awaitEvent(watcher, "anew");
        Map<String, String> stale = Map.of("changed", "lost", "added", "lost", "later", "anew");
        assertThat(values(LIST)).isEqualTo(stale);
        assertThat(values("get --raw " + CACHED)).isEqualTo(stale);
    }

    @Test
    void aDeletedNamespaceIsCountedAndPutBack() throws Exception {
        String contents = "get configmaps,secrets -n shop -o jsonpath={.items[*].metadata.uid}{.items[*].data}";
        String before = api.kubectl(contents).output();
        deleteNamespace();
        api.kubectl("create namespace newer").output();
        backUp();
        String endpoints = "--endpoints=" + setup.clientAddress();
        String moment = "--to-revision=" + past;

        JsonNode census =
                JSON.readTree(folder.run("restore", folder.flags(endpoints, moment, "--dry-run", "--output=json"))
                        .output());
        assertThat(counts(census, "namespace", "keys")).containsEntry("shop", 4).containsEntry("newer", 0);
        assertThat(counts(census, "namespace", "keys").keySet())
                .isSubsetOf("shop", "newer", "default", "kube-system", "kube-public", "kube-node-lease");
        assertThat(counts(census, "kind", "added"))
                .containsAllEntriesOf(Map.of("configmaps", 2, "secrets", 1, "namespaces", 1));

        folder.run("put-back", folder.flags(endpoints, moment, "--namespace=shop", "--yes"))
                .output();
        assertThat(api.kubectl(contents).output()).contains("past").isEqualTo(before);
        assertThat(json("get namespaces shop newer -o json").findValuesAsText("phase"))
                .containsExactly("Active", "Active");
        change("anew");
    }

    /** Also does the work of the namespace controller, which is not running. */
    private void deleteNamespace() {
        api.kubectl("delete namespace shop --wait=false").output();
        api.kubectl("delete configmaps,secrets --all -n shop").output();
        String finalized = api.kubectl("get namespace shop -o json").output().replace("\"kubernetes\"", "");
        api.kubectl("replace --raw /api/v1/namespaces/shop/finalize -f -", finalized)
                .output();
        assertThat(api.kubectl("get namespace shop").stderr()).contains("NotFound");
    }

    /** Makes changes after the past, of which the last misses the backup. Returns a watcher that has seen them. */
    private RunningTool loseChanges() {
        RunningTool watcher = api.startKubectl(watchAfter(past));
        change("lost");
        api.kubectl("delete configmap deleted -n shop").output();
        backUp();
        create("added", "lost");
        awaitEvent(watcher, "added");
        return watcher;
    }

    private void restore(String... flags) throws Exception {
        member.kill();
        member.close();
        List<String> line = new ArrayList<>(folder.flags(flags));
        line.add("--data-dir=member");
        folder.run("restore", line).output();
        member = ServerProcess.start(Needs.ourServer(), setup);
        // This read bypasses the cache, and succeeds once the API server has reconnected.
        api.await(MAPS + "/changed", body -> body.contains("past"));
    }

    private void backUp() {
        folder.run("snapshot", folder.writerFlags(setup.clientAddress(), "--once"))
                .output();
    }

    private void create(String name, String value) {
        api.kubectl("create configmap " + name + " -n shop --from-literal=v=" + value)
                .output();
    }

    private void change(String value) {
        api.kubectl("patch configmap changed -n shop -p {\"data\":{\"v\":\"" + value + "\"}}")
                .output();
    }

    private static String watchAfter(long revision) {
        return "get --raw " + MAPS + "?watch=true&resourceVersion=" + revision;
    }

    private static void awaitEvent(RunningTool watcher, String text) {
        Waiting.until(
                "an event with " + text,
                EmbeddedWriter.PATIENCE,
                () -> new String(watcher.stdout(), StandardCharsets.UTF_8).contains(text));
    }

    private JsonNode json(String arguments) throws IOException {
        return JSON.readTree(api.kubectl(arguments).output());
    }

    private Map<String, String> values(String arguments) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (JsonNode item : json(arguments).path("items")) {
            values.put(item.at("/metadata/name").asText(), item.at("/data/v").asText());
        }
        return values;
    }

    private static Map<String, Integer> counts(JsonNode census, String group, String column) {
        Map<String, Integer> counts = new HashMap<>();
        for (JsonNode row : census.path(group + "s")) {
            counts.put(row.path(group).asText(), row.path(column).asInt(-1));
        }
        return counts;
    }
}
