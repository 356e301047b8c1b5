package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.sim.client.Insistent;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import org.junit.jupiter.api.Test;

/** The client that judges a broken minority notices a member that does not respond. */
class InsistentTest {

    private static final long SILENCE_NANOS_MAX = 5 * Script.SECOND;

    @Test
    void aMemberWithoutMostOfTheOthersIsFoundSilent() throws Exception {
        Script script = new Script(8, 3, 10_000);
        Host alone = script.leader();
        script.isolate(alone, true);
        Insistent client = new Insistent(script.world, alone, script.link(9, alone));
        client.next();

        script.run(8 * Script.SECOND);

        assertThatThrownBy(() -> client.end(SILENCE_NANOS_MAX))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("did not respond");
    }
}
