package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.sim.world.Host;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The hash checks raise no alarm in a healthy cluster. */
class FalseAlarmTest {

    @Test
    void aFollowerMayLagBehindTheCompactionOfAnEmptiedStore() throws IOException {
        Script script = new Script(1, 3, 10_000);
        Host leader = script.leader();
        script.compact(leader, script.put(leader, "k", "v"));
        long emptied = script.api.delete(leader, "k", "");
        script.converged();
        script.core.stall(script.follower(), "apply", 12 * Script.SECOND);
        script.compact(leader, emptied);
        script.run(12 * Script.SECOND);
        assertThat(script.core.alarms(leader)).as("alarms").isEmpty();
    }
}
