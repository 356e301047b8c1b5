package io.binnacle.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.SharedFolder;
import io.binnacle.etcd.config.ServerConfig;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Feature gates accumulate, and those that have no effect are reported. */
class FeatureGatesTest {

    private static ServerConfig config(String... flags) throws Exception {
        return ServerConfig.of(Flags.parse(EtcdFlags.all(), List.of(flags)));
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
    void everyGateOfTheTableIsKnownWithItsDefault() throws Exception {
        Set<String> without = new TreeSet<>();
        int known = 0;
        for (String[] row : SharedFolder.table("conformance/feature-gates.tsv")) {
            boolean on = row[1].equals("true");
            assertThat(FlagValue.GATES.read(row[0] + "=" + !on)).as(row[0]).isNotNull();
            assertThat(FeatureGates.of(row[0] + "=" + !on).isOn(row[0]))
                    .as(row[0])
                    .isEqualTo(!on);
            if (!row[0].startsWith("All")) {
                assertThat(FeatureGates.of("").isOn(row[0])).as(row[0]).isEqualTo(on);
            }
            without.addAll(FeatureGates.of(row[0] + "=" + !on).withoutEffect());
            known++;
        }
        System.out.println("feature-gates.tsv: " + known + " known, without effect when switched " + without);
    }

    @Test
    void storedCheckpointsWantCheckpoints() {
        assertThatThrownBy(() -> config("--feature-gates=LeaseCheckpointPersist=true"))
                .isInstanceOf(ConfigError.class)
                .hasMessage(
                        "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint");
    }
}
