package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.binnacle.base.Check;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcd.config.AuthSettings;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.flags.OwnFlags;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.member.state.slowrequests.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings that etcd does not have follow etcd's rules, and their table is the only list of them. */
class OwnFlagsTest {
    private static final String FLAG = "--keep-compiler-priority";
    private static final String VARIABLE = "BINNACLE_KEEP_COMPILER_PRIORITY";

    private final List<String> warnings = new ArrayList<>();

    private boolean keeps(Map<String, String> environment, String... arguments) throws Exception {
        CapturedLog lines = new CapturedLog(Etcd.class.getName(), Level.WARN);
        try (lines) {
            return Etcd.configure(Flags.parse(List.of(arguments)), environment, unused -> {})
                    .ops()
                    .keepCompilerPriority();
        } finally {
            for (ILoggingEvent line : lines.list) {
                if (!line.getThreadName().equals(Thread.currentThread().getName())) continue;
                warnings.add(line.getMessage() + ": " + line.getKeyValuePairs().getFirst().value);
            }
        }
    }

    @Test
    void aSettingIsAVariableAKeyAndAFlag(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), "keep-compiler-priority: true\n");

        assertThat(keeps(Map.of())).isFalse();
        assertThat(keeps(Map.of(VARIABLE, "true"))).isTrue();
        assertThat(keeps(Map.of(), "--config-file=" + file)).isTrue();
        assertThat(keeps(Map.of(), FLAG)).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aFlagBesideItsVariableAndABadValueAreRefused() {
        assertThatThrownBy(() -> keeps(Map.of(VARIABLE, "true"), FLAG))
                .isInstanceOfSatisfying(
                        ConfigError.class, error -> assertThat(error.variable()).isEqualTo(VARIABLE));
        assertThatThrownBy(() -> keeps(Map.of(VARIABLE, "yes")))
                .hasMessage("invalid value \"yes\" for " + VARIABLE + ": parse error");
    }

    @Test
    void aFileReplacesTheFlagAndTheVariableWithAWarning(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), "name: a\n");

        assertThat(keeps(Map.of(VARIABLE, "true", "BINNACLE_AOT", "off"), FLAG, "--config-file=" + file))
                .isFalse();
        assertThat(warnings)
                .containsExactly(
                        "the environment variable is ignored; set its key in the configuration file: " + VARIABLE);
    }

    @Test
    void aMisspeltVariableIsNamedWithoutItsValue() throws Exception {
        Map<String, String> environment = Map.of(
                "BINNACLE_JAVA_OPT", "-Dsecret",
                "BINNACLE_JAVA_OPTS", "-Xmx1g",
                "BINNACLE_NAME", "a",
                "ETCD_KEEP_COMPILER_PRIORITY", "true");

        assertThat(keeps(environment)).isFalse();
        assertThat(warnings)
                .containsExactlyInAnyOrder(
                        "unrecognized environment variable: BINNACLE_JAVA_OPT",
                        "unrecognized environment variable: BINNACLE_NAME",
                        "unrecognized environment variable: ETCD_KEEP_COMPILER_PRIORITY=true");
    }

    private static AutopilotSettings autopilot(Path directory, String yaml) throws Exception {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), yaml);
        return Etcd.configure(Flags.parse(List.of("--config-file=" + file)), Map.of(), line -> {})
                .autopilot();
    }

    @Test
    void aFileTakesOffWithoutQuotesAndADurationWithItsUnit(@TempDir Path directory) throws Exception {
        assertThat(autopilot(directory, "name: a")).isEqualTo(new AutopilotSettings(Mode.SELF, 300_000_000_000L));
        assertThat(autopilot(directory, "autopilot: off\nautopilot-patience: 30s"))
                .isEqualTo(new AutopilotSettings(Mode.OFF, 30_000_000_000L));
        assertThat(autopilot(directory, "autopilot: full\nautopilot-patience: 2000000000"))
                .isEqualTo(new AutopilotSettings(Mode.FULL, 2_000_000_000L));
    }

    @Test
    void anUnknownModeAndAPatienceWithoutItsUnitAreRefused(@TempDir Path directory) {
        assertThatThrownBy(() -> autopilot(directory, "autopilot: on"))
                .hasMessage("--autopilot must be off, self or full (set to \"on\")");
        assertThatThrownBy(() -> autopilot(directory, "autopilot-patience: 300"))
                .hasMessage("--autopilot-patience must be at least 1s (set to 300ns)");
        assertThatThrownBy(() -> autopilot(directory, "autopilot-patience: soon"))
                .hasMessageContainingAll("string \"soon\"", "autopilot-patience");
    }

    @Test
    void anActionIsSwitchedBesideTheModeWithTheStepsThatCompleteIt(@TempDir Path directory) throws Exception {
        AutopilotSettings settings = autopilot(directory, "autopilot-actions: refuse-prefix=on, Fence=OFF");

        assertThat(Action.values())
                .filteredOn(settings::allows)
                .extracting(Action::label)
                .containsExactly("refuse-prefix", "admit-prefix", "limit-prefix", "disarm", "defragment", "hand-over");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fence              | is not ACTION=on
        defrag=off         | is none of refuse-prefix,
        unfence=off        | completes fence
        fence=on,fence=off | twice
        """)
    void eachFlawOfAnActionIsNamed(String wrong, String error, @TempDir Path directory) {
        assertThatThrownBy(() -> autopilot(directory, "autopilot-actions: " + wrong))
                .hasMessageContaining(error);
    }

    @Test
    void prefixLimitsHaveUnitsAndEachFlawIsNamed(@TempDir Path directory) throws Exception {
        assertThat(autopilot(directory, "prefix-limits: /a=b/=5MB, c=2KiB,d=7").prefixLimits())
                .isEqualTo(Map.of("/a=b/", 5_000_000L, "c", 2_048L, "d", 7L));
        for (String wrong : List.of("/a/", "=1", "/a/=0", "/a/=1.5GB", "/a/=1TB", "/a/=99999999999GiB", "/a/=1,")) {
            assertThatThrownBy(() -> autopilot(directory, "prefix-limits: '" + wrong + "'"))
                    .hasMessageContaining("is not PREFIX=SIZE");
        }
        assertThatThrownBy(() -> autopilot(directory, "prefix-limits: a=1,a=2")).hasMessageEndingWith("\"a\" twice");
    }

    @Test
    void theManualListsExactlyTheTable() throws IOException {
        List<String> rows = new ArrayList<>();
        for (OwnFlags.Setting each : OwnFlags.MEMBER) {
            rows.add((each.definition().variable() + " | " + each.name() + " | " + each.initial()).strip());
        }
        for (OwnFlags.LauncherVariable each : OwnFlags.LAUNCHER) {
            rows.add((each.name() + " | " + each.initial()).strip());
        }

        assertThat(read("docs/operations/settings.md")
                        .lines()
                        .filter(line -> line.startsWith("| `"))
                        .map(line -> line.substring(2, line.lastIndexOf(" | ")).replace("`", "")))
                .containsExactlyElementsOf(rows);
    }

    @Test
    void theLaunchersReadExactlyTheVariablesOfTheTable() throws IOException {
        StringBuilder launchers = new StringBuilder();
        for (String name : List.of(
                "bin/.jdk",
                "bin/etcd",
                "bin/binnacle",
                "packages/runtime/build",
                "packages/oci/launcher.c",
                "server/etcd/src/main/java/io/binnacle/etcd/config/TakeoverGuard.java",
                "lib/io/src/main/java/io/binnacle/io/Residency.java")) {
            launchers.append(read(name));
        }

        assertThat(Pattern.compile("\\bBINNACLE_\\w+|JAVA_HOME")
                        .matcher(launchers)
                        .results()
                        .map(MatchResult::group))
                .hasSameElementsAs(OwnFlags.LAUNCHER.stream()
                        .map(OwnFlags.LauncherVariable::name)
                        .toList());
    }

    private static String read(String name) throws IOException {
        return Files.readString(SharedFolder.repository().resolve(name));
    }

    private static ServerConfig pod(String... more) throws Exception {
        List<String> all = new ArrayList<>(List.of(
                "--statefulset=db", "--name=db-1", "--initial-advertise-peer-urls=https://db-1.db-1-peers:2380"));
        all.addAll(List.of(more));
        return Etcd.configure(Flags.parse(all), Map.of(), line -> {});
    }

    @Test
    void aPodDerivesItsPeers() throws Exception {
        assertThat(pod().autopilot().mode()).isEqualTo(Mode.FULL);
        assertThat(Check.present(pod().cluster().pod()).peerUrl(10)).isEqualTo("https://db-10.db-1-peers:2380");
        assertThat(Check.present(pod("--forbid-founding").cluster().pod()).mayFound())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --name=other-1                                        | must be the pod's name
        --initial-advertise-peer-urls=http://db-11.peers:2380 | begins with db-1
        --initial-cluster=a=http://a:1                        | replaces --initial-cluster
        --force-new-cluster                                   | a cluster of each pod
        --autopilot=self                                      | needs the action rejoin
        --restore-id=a b                                      | --restore-id must be
        """)
    void aPodRefusesWhatWouldDecideInItsPlace(String wrong, String error) {
        assertThatThrownBy(() -> pod(wrong)).hasMessageContaining(error);
    }

    @Test
    void theFirstPasswordIsOneLineAsItWasSaved(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("password");
        AuthSettings auth = pod("--root-password-file=" + file).auth();
        assertThatThrownBy(auth::rootPassword).hasMessageContainingAll("--root-password-file", file.toString());
        for (String saved : List.of(" a b ", " a b \n", "\uFEFF a b \r\n")) {
            Files.writeString(file, saved);
            assertThat(auth.rootPassword()).isEqualTo(" a b ");
        }
        for (String wrong : List.of("", "\n", "a\nb", "a".repeat(73))) {
            Files.writeString(file, wrong);
            assertThatThrownBy(auth::rootPassword).hasMessageEndingWith("must hold one line of 1 to 72 bytes");
        }
    }
}
