package io.binnacle.console.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.console.Await;
import io.binnacle.console.Caller;
import io.binnacle.console.RunningConsole;
import io.binnacle.console.Writer;
import io.binnacle.embedded.EtcdCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class DemoTest {
    private static final String STAGING = "/registry/namespaces/staging";
    private static final String SECRET = "/registry/secrets/shop/database";
    private static final String WEB = "/registry/deployments/shop/web";

    @Test
    void theDemosDeletedNamespaceCanBePutBackAndThenDiffersInNothing() {
        try (RunningConsole console = RunningConsole.start("--demo")) {
            JsonNode history = Await.until(
                    () -> get(console, "history", "key", STAGING).get("revisions"), revisions -> revisions.size() == 3);
            assertThat(history.findValuesAsText("kind")).containsExactly("deleted", "terminating", "created");
            long whole = history.get(1).get("revision").asLong() - 1;
            assertThat(staging(console, whole)).contains(STAGING, "/registry/secrets/staging/database");

            JsonNode plan = console.plan(Map.of("namespace", "staging", "withLeased", true));
            console.apply(plan).ok();
            assertThat(staging(console, whole)).isEmpty();
            Await.until(
                    () -> get(console, "history", "key", "/registry/leases/kube-system/kube-scheduler"),
                    lease -> lease.get("revisions").size() > 1);
        }
    }

    private static List<String> staging(Caller console, long from) {
        return get(console, "compare", "from", from, "namespace", "staging").findValuesAsText("key");
    }

    @Test
    void theStoryGoesOnAndWhatACompactionLeavesOfItIsStillTold() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.builder().start();
                Writer writer = new Writer(cluster)) {
            DemoCluster story = new DemoCluster(writer.connection());
            story.seed();
            for (int second = 0; second < 160; second++) story.step();
            String crashing = writer.read("/registry/pods/shop/recommender-", 0).firstKey();
            assertThat(writer.read("/registry/pods/shop/web-", 0)).hasSizeBetween(3, 6);
            assertThat(writer.read("/registry/replicasets/shop/web-", 0)).hasSize(3);

            try (RunningConsole console = RunningConsole.start("--endpoints", writer.endpoint())) {
                assertThat(get(console, "history", "key", WEB).findValuesAsText("manager"))
                        .contains("helm", "argocd-controller", "kubectl", "kube-controller-manager");
                assertThat(get(console, "life", "key", crashing).findValuesAsText("title"))
                        .containsSubsequence("Scheduled", "Running", "OOMKilled", "CrashLoopBackOff", "Running");
                JsonNode steps = get(console, "life", "key", crashing).get("steps");
                assertThat(steps.findValuesAsText("estimated")).startsWith("false", "true");
                assertThat(steps.findValuesAsText("time").subList(0, 2)).isSorted();
                assertThat(get(console, "history", "key", SECRET).findValuesAsText("summary"))
                        .containsExactly("data.password changed", "");
                assertThat(get(console, "usage").at("/rewritten/0/key").asText())
                        .contains("/inventories/");
                assertThat(get(console, "history", "key", "/registry/namespaces/preview")
                                .findValuesAsText("kind"))
                        .startsWith("deleted");
            }
            writer.compact();
            try (RunningConsole console = RunningConsole.start("--endpoints", writer.endpoint())) {
                JsonNode history = get(console, "history", "key", WEB);
                assertThat(history.get("revisions")).hasSize(1);
                assertThat(history.get("compacted").asBoolean()).isTrue();
                JsonNode life = get(console, "life", "key", crashing);
                assertThat(life.findValuesAsText("title")).startsWith("Created").contains("Pulled", "BackOff");
                assertThat(life.at("/owners/1/key").asText()).isEqualTo("/registry/deployments/shop/recommender");
            }
        }
    }

    private static JsonNode get(Caller console, String route, Object... parameters) {
        return console.get("/api/" + route, parameters).ok();
    }
}
