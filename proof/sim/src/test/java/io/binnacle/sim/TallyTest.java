package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.sim.check.Situation;
import io.binnacle.sim.fault.FaultKind;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TallyTest {

    private static Report seedWith(Set<Situation> situations, Set<FaultKind> kinds) {
        Map<FaultKind, Integer> faults = kinds.stream().collect(Collectors.toMap(kind -> kind, _ -> 1));
        return new Report(1, 3, 0, 0, 0, 0, 0, 0, 0, faults, situations, 0, 0, null);
    }

    @Test
    void onlyALongRunMissesASituationOrFaultThatNeverOccurred() {
        Tally tally = new Tally();
        Report most = seedWith(
                EnumSet.complementOf(EnumSet.of(Situation.STAND_IN)),
                EnumSet.complementOf(EnumSet.of(FaultKind.FORCE)));
        for (int seed = 1; seed < Tally.SEEDS_FOR_ALL_SITUATIONS; seed++) tally.add(most);
        assertThat(tally.missed()).isEmpty();

        tally.add(most);
        assertThat(tally.missed()).containsExactly("stand-in", "force");
        assertThat(tally.text()).contains("stand-in 0", "new-leader 5000");

        tally.add(seedWith(Set.of(Situation.STAND_IN), Set.of(FaultKind.FORCE)));
        assertThat(tally.missed()).isEmpty();
    }
}
