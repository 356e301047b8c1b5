package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.SharedFolder;
import io.binnacle.base.metrics.Series;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.state.health.Health;
import io.binnacle.member.state.health.LogEnd;
import io.binnacle.member.state.health.MemberState;
import io.binnacle.yaml.YamlValue;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a member knows to be wrong makes {@code binnacle status} fail, and has an alert that links to its cure. */
class KnownFaultsTest {

    /** A gauge of ours that answers a question. Any new one is taken for a fault, unless it is listed below. */
    private static final Pattern FLAG = Pattern.compile("# HELP (binnacle_\\w+) (?:Whether|1 if) ");

    /** The walk of the states covers the first. With the second, the member serves as before. */
    private static final Set<String> NO_FAULTS = Set.of("binnacle_serving", "binnacle_disk_slow");

    /** An alert's first condition, if it selects voters and compares one series with a constant. */
    private static final Pattern CONDITION =
            Pattern.compile("(?:avg_over_time\\()?(binnacle_\\w+)\\{job=(?:\"etcd\"|~\"etcd\\(-standby\\)\\?\")}"
                    + "(?:\\[1m]\\))? (==|>) ([\\d.]+)\\b");

    static Stream<Class<?>> states() {
        return Stream.of(MemberState.class.getPermittedSubclasses());
    }

    @ParameterizedTest
    @MethodSource("states")
    void everyStateButServingAndLeavingFailsTheStatusAndHasAnAlert(Class<?> state) throws Exception {
        Health health = reach(state.getSimpleName());
        assertThat(health.state()).isInstanceOf(state);
        Series series = new Series();
        AutopilotSeries.state(series, health);
        boolean sound = state == MemberState.Serving.class || state == MemberState.Leaving.class;

        assertThat(verdict(series.text(), health.state().mayServe()) == ClusterHealth.HEALTHY)
                .as("the status passes")
                .isEqualTo(sound);
        assertThat(firing(series.text()).isEmpty()).as("no alert fires").isEqualTo(sound);
    }

    private static Health reach(String state) {
        Health health = new Health(1, state.equals("StandIn") ? "a bad page" : "", () -> 0, () -> false);
        if (!Set.of("Starting", "OnCopy", "Held").contains(state)) health.caughtUp(0);
        switch (state) {
            case "OnCopy" -> health.onCopy(LogEnd.NONE);
            case "Held" -> health.hold(true, "");
            case "Leaving" -> health.scaled(true, "");
            case "Stalled" -> health.diskWaits(Long.MAX_VALUE, false);
            case "Fenced" -> health.fence(true);
            case "Lost" -> health.lost();
            default -> {}
        }
        return health;
    }

    @Test
    void everyFlagThatAMemberCanRaiseFailsTheStatusAndHasAnAlert() throws Exception {
        StringBuilder page = new StringBuilder(MetricsTableTest.scrape("basic"));
        new UnexpectedErrors(new SimClock(new SimTime(), 0)).write(page);
        List<String> flags = new ArrayList<>(List.of("binnacle_ca_file_stale{file=\"ca.crt\"}"));
        FLAG.matcher(page).results().forEach(flag -> flags.add(flag.group(1)));
        flags.removeAll(NO_FAULTS);

        assertThat(flags)
                .contains("binnacle_hash_mismatch", "binnacle_unexpected_errors_recent")
                .allSatisfy(flag -> {
                    assertThat(verdict(flag + " 1\n", true)).as(flag).isNotEqualTo(ClusterHealth.HEALTHY);
                    assertThat(firing(flag + " 1\n")).as(flag).isNotEmpty();
                    assertThat(verdict(flag + " 0\n", true)).as(flag).isEqualTo(ClusterHealth.HEALTHY);
                    assertThat(firing(flag + " 0\n")).as(flag).isEmpty();
                });
    }

    @Test
    void aFullVolumeFailsTheStatusAndHasAnAlert() throws Exception {
        assertThat(verdict("binnacle_disk_free_bytes 0\nbinnacle_disk_size_bytes 1e9\n", true))
                .isEqualTo(ClusterHealth.DEGRADED);
        assertThat(alerts("etcd")).anyMatch(alert -> alert.get("expr").text().startsWith("binnacle_disk_free_bytes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "etcdbrctl"})
    void everyAlertLinksToTheSectionThatHasItsCure(String rules) throws Exception {
        String path = "docs/operations/alerts.md";
        Map<String, String> sections = new HashMap<>();
        for (String section :
                Files.readString(SharedFolder.repository().resolve(path)).split("\n## ", -1)) {
            String title = section.substring(0, section.indexOf('\n'));
            sections.put(path + "#" + title.toLowerCase(Locale.ROOT).replace(' ', '-'), section);
        }

        assertThat(alerts(rules))
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(sections.get(
                                alert.get("annotations").get("runbook_url").text()))
                        .as(alert.get("alert").text())
                        .contains("`" + alert.get("alert").text() + "`"));
    }

    /** The verdict on a cluster of three, in which only the last member has these metrics. */
    private static ClusterHealth verdict(String page, boolean serves) {
        List<MemberStatus> members = List.of(member(1, "", true), member(2, "", true), member(3, page, serves));
        return new ClusterStatus(Instant.EPOCH, 1, true, members, List.of(), List.of(), List.of()).verdict();
    }

    private static MemberStatus member(long id, String page, boolean serves) {
        var read = Objects.requireNonNull(
                io.binnacle.client.status.Scrape.of("etcd_server_id{server_id=\"" + id + "\"} 1\n" + page));
        var state = serves ? MemberStatus.State.HEALTHY : MemberStatus.State.STALLED;
        return new MemberStatus(
                id,
                "m" + id,
                MemberStatus.Role.VOTER,
                List.of(),
                "",
                state,
                "",
                read.sample(null),
                read.vitals(),
                null);
    }

    private static List<YamlValue> firing(String page) throws Exception {
        return alerts("etcd").stream()
                .filter(alert -> holds(alert.get("expr").text(), page))
                .toList();
    }

    private static boolean holds(String expression, String page) {
        var condition = CONDITION.matcher(expression);
        if (!condition.lookingAt()) return false;
        var line = Pattern.compile("(?m)^" + condition.group(1) + "(?:\\{.*})? (\\S+)$")
                .matcher(page);
        if (!line.find()) return false;
        int order = Double.compare(Double.parseDouble(line.group(1)), Double.parseDouble(condition.group(3)));
        return condition.group(2).equals("==") ? order == 0 : order > 0;
    }

    private static List<YamlValue> alerts(String name) throws Exception {
        String text =
                Files.readString(SharedFolder.repository().resolve("packages/prometheus/" + name + ".rules.yaml"));
        return YamlValue.parse(text).get("groups").elements().stream()
                .flatMap(group -> group.get("rules").elements().stream())
                .filter(rule -> rule.fields().containsKey("alert"))
                .toList();
    }
}
