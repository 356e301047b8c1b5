package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.sim.check.Situation;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TallyTest {

    private static Report seedWith(Set<Situation> situations) {
        return new Report(1, 3, 0, 0, 0, 0, 0, 0, 0, Map.of(), situations, 0, 0, null);
    }

    @Test
    void onlyALongRunMissesASituationThatNeverOccurred() {
        Tally tally = new Tally();
        Report most = seedWith(EnumSet.complementOf(EnumSet.of(Situation.STAND_IN)));
        for (int seed = 1; seed < Tally.SEEDS_FOR_ALL_SITUATIONS; seed++) tally.add(most);
        assertThat(tally.missed()).isEmpty();

        tally.add(most);
        assertThat(tally.missed()).containsExactly("stand-in");
        assertThat(tally.text()).contains("stand-in 0", "new-leader 5000");

        tally.add(seedWith(Set.of(Situation.STAND_IN)));
        assertThat(tally.missed()).isEmpty();
    }
}
