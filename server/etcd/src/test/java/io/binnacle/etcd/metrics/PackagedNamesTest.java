package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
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
        Matcher ours = NAME.matcher(Files.readString(Path.of("../../docs/operations/metrics.md")));
        while (ours.find()) {
            if (ours.group().startsWith("binnacle_") || ours.group().startsWith("jvm_")) {
                types.putIfAbsent(ours.group(), "gauge");
            }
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
        List<String> names = new ArrayList<>();
        Matcher found = NAME.matcher(text);
        while (found.find()) names.add(found.group());
        names.removeAll(List.of("grpc_method", "grpc_code", "grpc_service", "grpc_type"));
        return names;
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
        JsonNode dashboard = JsonMapper.builder()
                .build()
                .readTree(PACKAGES.resolve("grafana/etcd.json").toFile());
        Set<String> known = known();
        List<String> expressions = new ArrayList<>();
        dashboard
                .get("panels")
                .forEach(panel -> panel.get("targets")
                        .forEach(target -> expressions.add(target.get("expr").asText())));

        assertThat(expressions)
                .hasSizeGreaterThan(30)
                .allSatisfy(expression ->
                        assertThat(namesIn(expression)).isNotEmpty().isSubsetOf(known));
    }
}
