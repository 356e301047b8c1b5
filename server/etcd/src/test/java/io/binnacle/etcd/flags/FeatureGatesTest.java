package io.binnacle.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.SharedFolder;
import io.binnacle.etcd.config.ServerConfig;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Feature gates accumulate, and those that have no effect are reported. */
class FeatureGatesTest {

    private static ServerConfig config(String... flags) throws Exception {
        return ServerConfig.of(Flags.parse(List.of(flags)));
    }

    @Test
    void gatesGivenTwiceAddUpAndTheLaterWordWins() throws Exception {
        FeatureGates gates = config(
                        "--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true",
                        "--feature-gates=CompactHashCheck=false")
                .gates();

        assertThat(gates.initialCorruptCheck()).isTrue();
        assertThat(gates.compactHashCheck()).isFalse();
        assertThat(gates.text()).isEqualTo("CompactHashCheck=false,InitialCorruptCheck=true");
    }

    @Test
    void allAlphaSwitchesWhatIsNotNamedByItself() throws Exception {
        FeatureGates gates = config("--feature-gates=AllAlpha=true,InitialCorruptCheck=false")
                .gates();

        assertThat(gates.compactHashCheck()).isTrue();
        assertThat(gates.initialCorruptCheck()).isFalse();
    }

    @Test
    void gatesThatDoNothingHereAreToldUnlessTheyAskForWhatIsDoneAnyway() {
        assertThat(FeatureGates.of("FastLeaseKeepAlive=true,LeaseCheckpoint=true,PriorityRequest=false")
                        .withoutEffect())
                .containsExactly("LeaseCheckpoint");
    }

    @Test
    void everyGateOfEtcdIsKnownWithItsDefault() throws Exception {
        List<MatchResult> gates = Pattern.compile("etcd_server_feature_enabled\\{name=\"(\\w+)\".*} ([01])")
                .matcher(Files.readString(SharedFolder.file("golden/server/metrics-idle.txt")))
                .results()
                .toList();

        assertThat(gates).hasSizeGreaterThan(10).allSatisfy(gate -> {
            String name = gate.group(1);
            boolean on = gate.group(2).equals("1");
            assertThat(FlagValue.GATES.read(name + "=" + !on)).as(name).isNotNull();
            assertThat(FeatureGates.of(name + "=" + !on).isOn(name)).as(name).isEqualTo(!on);
            if (!name.startsWith("All"))
                assertThat(FeatureGates.of("").isOn(name)).as(name).isEqualTo(on);
        });
    }

    @Test
    void storedCheckpointsWantCheckpoints() {
        assertThatThrownBy(() -> config("--feature-gates=LeaseCheckpointPersist=true"))
                .isInstanceOf(ConfigError.class)
                .hasMessage(
                        "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint");
    }
}
