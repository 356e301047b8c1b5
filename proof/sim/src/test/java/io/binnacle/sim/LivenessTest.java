package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seed composes {@link Mishaps}. Once each is over, the cluster serves without a person, or after the command that a
 * member prints. It loses only what the mishap has destroyed.
 */
class LivenessTest {
    private static final int SHOWN_MAX = 20;

    @Test
    void inModeOff(@TempDir Path temp) throws IOException {
        play(Mode.OFF, temp);
    }

    @Test
    void inModeSelf(@TempDir Path temp) throws IOException {
        play(Mode.SELF, temp);
    }

    @Test
    void inModeFull(@TempDir Path temp) throws IOException {
        play(Mode.FULL, temp);
    }

    private static void play(Mode mode, Path temp) throws IOException {
        Mishaps.Kind[] kinds = Mishaps.Kind.values();
        List<Long> failed = new ArrayList<>();
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(kinds.length, 200) && failed.size() < SHOWN_MAX; seed++) {
            Site site = new Site(seed, mode);
            try {
                site.found();
                Mishaps mishaps = new Mishaps(site, temp);
                mishaps.play(kinds[Math.floorMod(seed, kinds.length)]);
                do {
                    mishaps.play(kinds[site.random.nextInt(kinds.length)]);
                } while (site.random.nextInt(4) == 0);
            } catch (AssertionError | Violation broken) {
                failed.add(seed);
                System.out.println("seed " + seed + " in mode " + mode + ": " + site.events);
                broken.printStackTrace(System.out);
            }
        }
        assertThat(failed)
                .as("failed seeds; bin/test --seed SEED --count 1 LivenessTest repeats one")
                .isEmpty();
    }
}
