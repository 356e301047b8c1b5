package io.binnacle.sim;

import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** Time that a member spends paused must not count as silence from its leader. The check of loyalty judges that. */
class PausedFollowerTest {

    @Test
    void aMemberThatWasAwayStaysLoyalToTheLeaderItHearsOfOnceItIsBack() throws Exception {
        for (long seed = 1; seed <= 25; seed++) {
            Script script = new Script(seed, 3, 10_000);
            script.run(10 * Script.SECOND);
            Host leader = script.leader();
            script.follower().pause(3 * Script.SECOND);
            script.run(2_980 * Script.MILLI);
            leader.kill(false);
            script.run(20 * Script.MILLI);
            script.start(leader); // soon requests votes, since others contact it
            script.run(2 * Script.SECOND);
            script.converged();
        }
    }
}
