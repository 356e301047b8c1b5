package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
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
    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";
    private static final String CACHED = MAPS + "?resourceVersion=0";
    private static final String LIST = "get configmaps -n shop -o json";

    private final Path programs = Needs.kubernetes();
    private final BackupFolder folder;
    private final Node member;
    private final EtcdClient client;
    private final KubeApiServer api;
    private long past;

    KubernetesIT(@TempDir Path temp) throws Exception {
        folder = new BackupFolder(temp);
        member = Node.serving(Needs.ourServer(), temp.resolve("member"), "--unsafe-no-fsync");
        client = member.client();
        api = new KubeApiServer(programs, temp, member.address());
    }

    @BeforeEach
    void populate() {
        api.await("/readyz", "ok"::equals);
        api.run("create namespace shop");
        create("changed", "first");
        folder.backUp(member.address());
        create("deleted", "past");
        change("past");
        api.run("create secret generic password -n shop --from-literal=v=past");
        past = client.awaitReads();
    }

    @AfterEach
    void stop() {
        api.close();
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
        String before = api.run(contents);
        deleteNamespace();
        api.run("create namespace newer");
        folder.backUp(member.address());
        String endpoints = "--endpoints=" + member.address();
        String moment = "--to-revision=" + past;

        JsonNode census = Texts.json(folder.require("restore", endpoints, moment, "--dry-run", "--output=json"));
        assertThat(counts(census, "namespace", "keys")).containsEntry("shop", 4).containsEntry("newer", 0);
        assertThat(counts(census, "namespace", "keys").keySet())
                .isSubsetOf("shop", "newer", "default", "kube-system", "kube-public", "kube-node-lease");
        assertThat(counts(census, "kind", "added"))
                .containsAllEntriesOf(Map.of("configmaps", 2, "secrets", 1, "namespaces", 1));

        folder.require("put-back", endpoints, moment, "--namespace=shop", "--yes");
        assertThat(api.run(contents)).contains("past").isEqualTo(before);
        assertThat(json("get namespaces shop newer -o json").findValuesAsText("phase"))
                .containsExactly("Active", "Active");
        change("anew");
    }

    /** Also does the work of the namespace controller, which is not running. */
    private void deleteNamespace() {
        api.run("delete namespace shop --wait=false");
        api.run("delete configmaps,secrets --all -n shop");
        String finalized = api.run("get namespace shop -o json").replace("\"kubernetes\"", "");
        api.kubectl("replace --raw /api/v1/namespaces/shop/finalize -f -", finalized)
                .output();
        assertThat(api.kubectl("get namespace shop").stderr()).contains("NotFound");
    }

    /** Makes changes after the past, of which the last misses the backup. Returns a watcher that has seen them. */
    private RunningTool loseChanges() {
        RunningTool watcher = api.startKubectl(watchAfter(past));
        change("lost");
        api.run("delete configmap deleted -n shop");
        folder.backUp(member.address());
        create("added", "lost");
        awaitEvent(watcher, "added");
        return watcher;
    }

    private void restore(String... flags) throws Exception {
        member.kill();
        List<String> line = new ArrayList<>(folder.flags(flags));
        line.add("--data-dir=member");
        folder.run("restore", line).output();
        member.serve(Needs.ourServer());
        // This read bypasses the cache, and succeeds once the API server has reconnected.
        api.await(MAPS + "/changed", body -> body.contains("past"));
    }

    private void create(String name, String value) {
        api.run("create configmap " + name + " -n shop --from-literal=v=" + value);
    }

    private void change(String value) {
        api.run("patch configmap changed -n shop -p {\"data\":{\"v\":\"" + value + "\"}}");
    }

    private static String watchAfter(long revision) {
        return "get --raw " + MAPS + "?watch=true&resourceVersion=" + revision;
    }

    private static void awaitEvent(RunningTool watcher, String text) {
        Waiting.untilText(text, EmbeddedWriter.PATIENCE, watcher::output);
    }

    private JsonNode json(String arguments) {
        return Texts.json(api.run(arguments));
    }

    private Map<String, String> values(String arguments) {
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
