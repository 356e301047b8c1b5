package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.SharedFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The alerts, dashboard and handbook refer only to metrics that exist. */
class PackagedNamesTest {

    private static final Path PACKAGES = Path.of("../../packages");
    private static final Pattern NAME =
            Pattern.compile("\\b(?:etcd|grpc|process|go|jvm|binnacle|os|promhttp)_[a-z0-9_]+\\b");

    /** The names that a member serves, and those of Binnacle's own in the manual. Includes histogram suffixes. */
    private static Set<String> known() throws Exception {
        Map<String, String> types = new HashMap<>();
        Scrape.of(MetricsTableTest.scrape("extensive").lines().toList())
                .families()
                .forEach((name, family) -> types.put(name, family.type()));
        for (String name : namesIn(Files.readString(Path.of("../../docs/operations/metrics.md")))) {
            if (name.startsWith("binnacle_") || name.startsWith("jvm_")) types.putIfAbsent(name, "gauge");
        }
        TreeSet<String> known = new TreeSet<>();
        types.forEach((name, type) -> {
            known.add(name);
            if (type.equals("histogram")) {
                for (String suffix : new String[] {"_bucket", "_sum", "_count"}) known.add(name + suffix);
            }
        });
        return known;
    }

    private static List<String> namesIn(String text) {
        return NAME.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(name -> !name.matches("grpc_(method|code|service|type)"))
                .toList();
    }

    @Test
    void everyAlertHasAReasonAndNamesMetricsThatThereAre() throws Exception {
        String rules = Files.readString(PACKAGES.resolve("prometheus/etcd.rules.yaml"));
        List<String> alerts = List.of(rules.split("- alert: ", -1));

        assertThat(alerts).hasSizeGreaterThan(15);
        assertThat(alerts.subList(1, alerts.size()))
                .allSatisfy(alert -> assertThat(alert).contains("expr: ", "for: ", "severity: ", "summary: "));
        assertThat(namesIn(rules)).isSubsetOf(known());
    }

    @Test
    void everyPanelNamesMetricsThatThereAre() throws Exception {
        JsonNode dashboard = SharedFolder.json(PACKAGES.resolve("grafana/etcd.json"));
        Set<String> known = known();
        List<String> expressions = dashboard.get("panels").findValuesAsText("expr").stream()
                .filter(expression -> !expression.contains("$backup_job")) // etcdbrctl's tests check those
                .toList();

        assertThat(expressions)
                .hasSizeGreaterThan(30)
                .allSatisfy(expression ->
                        assertThat(namesIn(expression)).isNotEmpty().isSubsetOf(known));
    }
}
