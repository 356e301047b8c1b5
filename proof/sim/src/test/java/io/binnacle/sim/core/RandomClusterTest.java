package io.binnacle.sim.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Groups stay safe under random faults, and make progress once the faults stop. */
final class RandomClusterTest {

    private static final long SEED = Seed.value();
    private static final int GROUPS = Seed.count(20, 5_000);

    @Test
    void randomFaultsNeverBreakSafetyAndProgressReturns() {
        long applied = 0;
        long reads = 0;
        Map<Stall, Integer> stalls = new EnumMap<>(Stall.class);
        for (long seed = SEED; seed < SEED + GROUPS; seed++) {
            Walk walk = new Walk(seed);
            for (Stall stall : walk.run()) stalls.merge(stall, 1, Integer::sum);
            applied += walk.group.laws.latest().entry().index();
            reads += walk.group.laws.readsAnswered();
        }
        System.out.println("random groups: " + GROUPS + ", entries applied: " + applied + ", reads answered: " + reads
                + ", stalls excused: " + stalls);
        assertThat(applied).isGreaterThan(20L * GROUPS);
    }

    @Test
    void oneSeedGivesOneHistory() {
        Walk one = new Walk(4711);
        Walk other = new Walk(4711);
        for (int step = 0; step < Walk.STEPS; step++) {
            one.step();
            other.step();
            assertThat(one.group.laws.latest()).isEqualTo(other.group.laws.latest());
        }
        assertThat(one.group.fingerprint()).isEqualTo(other.group.fingerprint());
    }
}
