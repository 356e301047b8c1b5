package io.binnacle.console.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.console.RunningConsole;
import io.binnacle.etcdbrctl.fixture.ShopCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers that the story of the {@link ShopCluster} gives. */
@Tag("slow")
final class StoryTest {
    private static final String REPLACED = "/registry/pods/shop/web-55b9554bd8-k9m4f";
    private static final String FLAGS = "/registry/configmaps/shop/flags";

    @AutoClose
    private static RunningConsole console;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        console = RunningConsole.start(
                "--snapshot",
                ShopCluster.snapshot(directory),
                "--encryption-config",
                ShopCluster.encryptionConfig(directory));
    }

    @Test
    void aHistoryTellsWhoChangedWhatWhateverThePageSize() {
        String web = "/registry/deployments/shop/web";
        JsonNode whole = get("history", "key", web);
        assertThat(rows(whole.get("revisions"), "revision", "manager", "summary"))
                .contains("680 kubectl spec.replicas: 2 → 3")
                .anyMatch(row -> row.matches("453 kubectl-set .*image: \\S+:1.0 → \\S+:1.1"))
                .endsWith("396 kubectl-client-side-apply ");
        assertThat(rows(List.of(whole), "next", "compacted")).containsExactly("null false");

        JsonNode first = get("history", "key", web, "limit", 3);
        JsonNode second = get("history", "key", web, "at", first.get("next"));
        assertThat(Stream.of(first, second)
                        .flatMap(page -> page.get("revisions").valueStream()))
                .containsExactlyElementsOf(whole.get("revisions"));
    }

    @Test
    void aHistoryLeadsThroughADeletion() {
        assertThat(rows(get("history", "key", FLAGS).get("revisions"), "revision", "kind"))
                .containsExactly("1013 created", "1010 deleted", "1005 created");
        assertThat(rows(get("history", "key", REPLACED, "limit", 1).get("revisions"), "revision", "kind", "manager"))
                .containsExactly("512 deleted null");
        assertThat(get("history", "key", "/never").get("revisions")).isEmpty();
    }

    @Test
    void aDiffHasEitherSideOrBothAndMasksSecrets() {
        JsonNode scaled = get("diff", "key", "/registry/deployments/shop/web", "from", 679, "to", 680);
        assertThat(rows(scaled.findParents("op"), "op", "text")).contains("-   replicas: 2", "+   replicas: 3");
        JsonNode deleted = get("diff", "key", FLAGS, "from", 1009, "to", 1010);
        assertThat(rows(List.of(deleted), "from", "to")).containsExactly("1005 null");
        assertThat(deleted.findValuesAsText("op")).containsOnly("-");

        String applied = "/registry/secrets/shop/applied";
        assertThat(get("diff", "key", applied, "from", 1).toString())
                .contains("\"masked\":true", "last-applied-configuration: (hidden)");
        assertThat(get("diff", "key", applied, "from", 1, "reveal", true).toString())
                .contains("\"masked\":false")
                .doesNotContain("(hidden)");
        assertThat(console.get("/api/diff", "key", applied).status()).isEqualTo(400);
    }

    @Test
    void aDeletedPodHasItsWholeLifeAndItsOwners() {
        JsonNode life = get("life", "key", REPLACED);
        assertThat(rows(life.get("steps"), "revision", "type", "title"))
                .containsExactly(
                        "401 created Created",
                        "403 scheduled Scheduled",
                        "407 event Scheduled",
                        "412 waiting ContainerCreating",
                        "423 event Pulled",
                        "424 event Started",
                        "425 running Running",
                        "485 terminating Marked for deletion",
                        "498 event Killing",
                        "506 ended Completed",
                        "511 terminating Marked again",
                        "512 deleted Deleted");
        assertThat(life.get("steps").findValuesAsText("time")).allMatch(time -> time.startsWith("2026-"));
        assertThat(rows(life.get("owners"), "kind", "key"))
                .containsExactly(
                        "ReplicaSet /registry/replicasets/shop/web-55b9554bd8",
                        "Deployment /registry/deployments/shop/web");
        assertThat(get("life", "key", REPLACED, "at", 410).get("steps")).hasSize(3);
    }

    @Test
    void whatWentWrongWithAPodIsAWarning() {
        JsonNode crashed = get("life", "key", "/registry/pods/shop/web-7686c4d56c-9j6xw");
        assertThat(rows(crashed.get("steps"), "revision", "title", "warning"))
                .endsWith("652 OOMKilled true", "659 BackOff true", "661 CrashLoopBackOff true", "663 Running false");
        assertThat(rows(get("life", "key", "/registry/pods/shop/too-big").get("steps"), "title", "warning"))
                .contains("Unschedulable true", "FailedScheduling true");
        assertThat(console.get("/api/life", "key", REPLACED, "at", 400).status())
                .isEqualTo(404);
        assertThat(console.get("/api/life", "key", FLAGS).status()).isEqualTo(400);
    }

    @Test
    void aComparisonShowsWhatTheDeletedNamespaceHeld() {
        JsonNode all = get("compare", "from", 953, "to", 1001);
        assertThat(all.get("removed").asInt())
                .as("itself, 15 keys inside, and its Service's address")
                .isEqualTo(17);
        assertThat(rows(all.get("groups"), "namespace", "kind", "added", "changed", "removed"))
                .contains("staging namespaces 0 0 1", "staging secrets 0 0 1", "staging deployments 0 0 1");
        JsonNode back = get("compare", "from", 1001, "to", 953, "namespace", "staging", "kind", "namespaces");
        assertThat(rows(back.get("keys"), "key", "change")).containsExactly("/registry/namespaces/staging added");
        assertThat(rows(get("compare", "from", 1051, "to", 1055).get("groups"), "namespace", "kind", "added"))
                .containsExactly(" /app/ 4");
    }

    private static JsonNode get(String route, Object... parameters) {
        return console.get("/api/" + route, parameters).ok();
    }

    private static List<String> rows(Iterable<JsonNode> objects, String... fields) {
        return StreamSupport.stream(objects.spliterator(), false)
                .map(object ->
                        Stream.of(fields).map(name -> object.get(name).asText()).collect(Collectors.joining(" ")))
                .toList();
    }
}
