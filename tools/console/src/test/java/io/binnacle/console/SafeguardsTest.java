package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.embedded.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recovery destroys nothing that lives now, and says what it risks. */
final class SafeguardsTest extends WithMember {
    private static final String NAMESPACE = "/registry/namespaces/shop";
    private static final String CLAIM = "/registry/persistentvolumeclaims/shop/data";
    private static final String SECRET = "/registry/secrets/shop/db";
    private static final String SEALED = "k8s:enc:kms:v2:vault:";

    private static String object(String uid, String owner) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"K\",\"metadata\":{\"uid\":\"%s\",\"ownerReferences\":[%s]}}"
                .formatted(uid, owner.isEmpty() ? "" : "{\"uid\":\"" + owner + "\"}");
    }

    private Run confirm(String line) {
        return run((Object[]) (line + " -y").split(" ", -1));
    }

    private Run goBack(String program, long revision, String flags) {
        if (program.equals("binnacle")) return confirm("put-back --at=" + revision + " " + flags);
        backUp();
        String line = "put-back -y --endpoints=" + endpoint + " --to-revision=" + revision + " " + flags;
        return Run.ofBackups(backups, (Object[]) line.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"binnacle", "etcdbrctl"})
    void whatLivesIsOverwrittenOnlyOnRequestAndWhatWasMadeAnewOnlyByItsOwnFlag(String program) {
        String settings = "/registry/configmaps/shop/settings";
        String deployment = "/registry/deployments/shop/web";
        writer.put(NAMESPACE, object("n", ""));
        writer.put(settings, object("s", ""));
        writer.put(deployment, object("d", ""));
        writer.put("/registry/replicasets/shop/web", object("r", "d"));
        writer.put("/registry/pods/shop/web", object("p", "r"));
        writer.put(SECRET, SEALED + "old");
        long at = writer.put(CLAIM, object("c", ""));
        writer.delete("/");
        writer.put(settings, object("s", "") + " ");
        writer.put(deployment, object("d2", ""));
        writer.put(SECRET, SEALED + "new");
        writer.put(CLAIM, object("c2", ""));
        Map<String, String> expected = writer.read("/", 0);

        Run partial = goBack(program, at, "--namespace=shop");
        assertThat(partial.refusal()).contains("left out 6 keys that you named");
        assertThat(partial.out())
                .startsWith("This brings back 1 key, overwrites none and leaves out 6 keys.")
                .contains(CLAIM + "\tit was made anew", "pods/shop/web\tits owner was made anew");
        expected.put(NAMESPACE, object("n", ""));
        assertThat(writer.read("/", 0)).isEqualTo(expected);

        goBack(program, at, "--etcd-key=" + CLAIM).refusal();
        goBack(program, at, "--namespace=shop --overwrite").refusal();
        expected.put(settings, object("s", ""));
        assertThat(writer.read("/", 0)).isEqualTo(expected);

        Run replaced = goBack(
                program, at, "--namespace=shop --replace-recreated" + (program.equals("binnacle") ? " --force" : ""));
        assertThat(replaced.err()).contains("may erase the volumes");
        assertThat(writer.read("/", 0)).isEqualTo(writer.read("/", at));
    }

    @ParameterizedTest
    @ValueSource(strings = {"binnacle", "etcdbrctl"})
    void aPlainSecretAmongEncryptedOnesIsWrittenOnlyIfTheApiServerReadsIt(String program) throws IOException {
        long at = writer.put(SECRET, object("s", ""));
        writer.delete(SECRET);
        writer.put("/registry/secrets/other/db", SEALED);
        String key = "--etcd-key=" + SECRET;
        assertThat(goBack(program, at, key).refusal())
                .contains("no live value is unencrypted under /registry/secrets/");

        String configuration = """
            kind: EncryptionConfiguration
            resources:
            - resources: ['*.apps', events]
              providers: [{identity: {}}]
            - resources: ['*.*']
              providers:
              - kms: {apiVersion: v2, name: vault}
            """;
        Path file = Files.writeString(folder.resolve("encryption.yaml"), configuration);
        String flags = key + " --encryption-config=" + file;
        assertThat(goBack(program, at, flags).refusal()).contains("could not read 1 key");
        goBack(program, at, flags + (program.equals("binnacle") ? " --force" : " --allow-unused-encryption-key"));
        assertThat(writer.read(SECRET, 0)).isEmpty();

        Files.writeString(file, configuration + "  - identity: {}\n");
        assertThat(goBack(program, at, flags).err()).contains("namespace shop is gone");
        assertThat(writer.read(SECRET, 0)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"binnacle", "etcdbrctl"})
    void aCommandFailsIfItLeavesOutWhatWasNamedUnlessThatWasAskedFor(String program) {
        String event = "/registry/events/shop/e";
        writer.put(NAMESPACE, object("n", ""));
        writer.put(event, object("e", ""));
        long at = writer.put(CLAIM, object("c", ""));
        writer.put(event, object("e", "") + " ");
        writer.delete(CLAIM);
        assertThat(goBack(program, at, "--namespace=shop").ok()).contains("leaves out 1 key");

        writer.put(CLAIM, object("c2", ""));
        assertThat(goBack(program, at, "--namespace=shop").refusal()).contains("left out 1 key that you named");
        goBack(program, at, "--namespace=shop --dry-run").ok();
        goBack(program, at, "--namespace=shop --only-missing").ok();
        if (program.equals("binnacle"))
            goBack(program, at, "--namespace=shop --without-key=" + CLAIM).ok();
    }

    @Test
    void etcdbrctlWarnsOfAPrefixWithAllOfKubernetes() {
        writer.put(NAMESPACE, object("n", ""));
        long at = writer.put(CLAIM, object("c", ""));
        writer.delete(CLAIM);
        assertThat(goBack("etcdbrctl", at, "--prefix=/ --dry-run").err()).contains("all over Kubernetes");
        assertThat(goBack("etcdbrctl", at, "--namespace=shop").err()).doesNotContain("all over Kubernetes");
    }

    @Test
    void anUnreadableKeyFailsTheCommandBehindAThousandOmittedOnes() throws IOException {
        writer.fill(1_000, at -> "/registry/configmaps/shop/" + at, object("old", ""));
        long before = writer.put(SECRET, object("s", ""));
        writer.delete(SECRET);
        writer.fill(1_000, at -> "/registry/configmaps/shop/" + at, object("new", ""));
        Path file = Files.writeString(folder.resolve("encryption.yaml"), """
            kind: EncryptionConfiguration
            resources: [{resources: [secrets], providers: [{kms: {apiVersion: v2, name: vault}}]}]
            """);
        assertThat(goBack("binnacle", before, "--namespace=shop --encryption-config=" + file)
                        .refusal())
                .contains("nothing was written");
    }

    @Test
    void theUndoOfALargeRequestLeavesTheDeletionsNearbyAlone() {
        writer.fill(9, at -> "/app/tenants/acme/" + at, "");
        writer.put("/app/jobs/done", "");
        writer.delete("/app/tenants/acme/");
        writer.delete("/app/jobs/done");
        try (RunningConsole console = console("--allow-writes")) {
            console.get("/api/changes").ok();
            JsonNode burst = console.get("/api/timeline").ok().get("bursts").get(1);
            assertThat(burst.get("name").asText()).isEqualTo("/app/tenants/acme/");
            assertThat(confirm("put-back --prefix=/app/ --deletion=" + burst.get("first") + "-" + burst.get("last"))
                            .ok())
                    .contains("/app/jobs/done\tit was deleted at another time");
            assertThat(writer.read("/", 0)).hasSize(9).doesNotContainKey("/app/jobs/done");
        }
    }

    @Test
    void aRowsUndoNamesALaterChangeAndOneThatTheSnapshotLacks() {
        writer.put("/a", "saved");
        writer.put("/b", "saved");
        save("night.db");
        writer.put("/a", "between");
        long update = writer.put("/a", "mistaken");
        writer.put("/c", "unsaved");
        long deletion = writer.delete("/");
        try (RunningConsole console = console("--allow-writes", "--snapshot", folder)) {

            assertThat(console.danger(Map.of("key", "/a", "undo", update)))
                    .contains("later writes")
                    .doesNotContain("older state");
            writer.compact();
            assertThat(console.danger(Map.of("key", "/a", "undo", update))).contains("older state");
            assertThat(console.plan(Map.of("key", "/b", "until", deletion)).hasNonNull("danger"))
                    .isFalse();
            assertThat(console.plan(Map.of("prefix", "/", "deletion", deletion)).toString())
                    .contains("such as for /a", "cannot come back: 1, such as /c");
        }
    }

    @Test
    void aDeletionThatIsNotListedIsFoundByComparingItsEnds() {
        writer.fill(500, at -> "/k/a" + at, "v".repeat(1000));
        writer.put("/k/later", "");
        long deletion = writer.delete("/k/a");
        writer.delete("/k/later");
        confirm("put-back --max-recv-bytes=100000 --prefix=/k/ --deletion=" + deletion)
                .ok();
        assertThat(writer.read("/", 0)).hasSize(500).doesNotContainKey("/k/later");
    }

    @Test
    void aCommandPrintsEveryKeyWithTheRiskFirst() {
        writer.fill(1200, at -> "/k/a" + at, "");
        long at = writer.put("/k/y", "old");
        writer.delete("/k/a");
        writer.put("/k/y", "new");
        writer.put("/k/z", "new");
        String plan =
                goBack("binnacle", at, "--prefix=/k/ --delete-newer --dry-run").ok();
        assertThat(plan).startsWith("This deletes 1 key, overwrites 1 key and brings back 1,200 keys.");
        assertThat(plan.lines().filter(line -> line.contains("\t")))
                .hasSize(1202)
                .startsWith("removed\t/k/z", "changed\t/k/y");
    }

    @Test
    void anImportShowsItsDiffAndCanKeepToTheMissingKeys() throws IOException {
        writer.put("/a", "living");
        Path file = Files.writeString(
                folder.resolve("keys.json"),
                "[{\"key\":\"/a\",\"value\":\"old\"},{\"key\":\"/b\",\"value\":\"lost\"}]");
        assertThat(confirm("import --only-missing --show-diff " + file).ok()).contains("+lost", "/a\tit exists");
        assertThat(writer.read("/", 0)).isEqualTo(Map.of("/a", "living", "/b", "lost"));
    }

    @Test
    void aCopyGoesIntoAFolderAndSkipsAnOriginalThatHasChanged() {
        writer.fill(200, at -> "/alpha/" + at, "old");
        try (RunningConsole console = console("--allow-writes")) {
            JsonNode plan = console.post("/api/bulk/plan", Map.of("copy", "/alpha/", "to", "/gamma"))
                    .ok();
            writer.put("/alpha/7", "new");
            assertThat(console.apply(plan).text()).contains("its original changed");
            assertThat(writer.read("/gamma/", 0)).hasSize(199).doesNotContainKey("/gamma/7");
        }
    }

    @Test
    void aWriteThatStopsHalfWayIsUndoneByThePageOrByThePrintedCommand() {
        try (EtcdCluster small = EtcdCluster.builder()
                        .withAdditionalArgs("--quota-backend-bytes=600000")
                        .start();
                Writer own = new Writer(small);
                RunningConsole console = RunningConsole.start("--endpoints", own.endpoint(), "--allow-writes")) {
            String file = IntStream.range(100, 229)
                    .mapToObj(at ->
                            "{\"key\":\"/%d\",\"value\":\"%s\"}".formatted(at, "v".repeat(at < 228 ? 1 : 700_000)))
                    .collect(Collectors.joining(",", "[", "]"));
            own.put("/theirs", "");
            JsonNode plan =
                    console.post("/api/bulk/plan", Map.of("import", file)).ok();
            assertThat(console.apply(plan).text()).contains("stopped", "128 of 129");
            assertThat(console.plan(Map.of("undo", plan.get("id").asText()))
                            .get("removed")
                            .asInt())
                    .isEqualTo(128);

            String command = console.log().replaceFirst("(?s).*to undo it: binnacle ([^\"]*).*", "$1 -y");
            Run.of((Object[]) command.split(" ", -1)).ok();
            assertThat(own.read("/", 0)).containsOnlyKeys("/theirs");
        }
    }
}
