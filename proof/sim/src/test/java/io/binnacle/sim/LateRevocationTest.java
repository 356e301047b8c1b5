package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** A lease expiry decided by one leader must not be executed by the next. */
class LateRevocationTest {

    /** Known etcd bug: the leader stalled between deciding on the expiry and proposing its entry. */
    @Test
    void aLeaseThatTheNextLeaderRenewsOutlivesTheDecisionOfTheLast() throws Exception {
        for (int seed = 1; seed <= 6; seed++) {
            Script script = new Script(seed, 3, 10_000);
            Host old = script.leader();
            script.api.grant(old, 7, 2);
            script.put(old, "leased", "v", 7);
            script.run(3 * SECOND / 2);
            while (script.member(old).counts().leasesExpired.sum() == 0) script.run(1000);
            old.pause(5 * SECOND);

            Host next = script.leaderOtherThan(old);
            for (int times = 0; times < 12; times++) {
                assertThat(script.api.keepAlive(next, 7))
                        .as("seed %d, renewed for the %dth time", seed, times)
                        .isPositive();
                script.run(SECOND / 2);
            }
            assertThat(script.get(next, "leased").getCount())
                    .as("seed %d", seed)
                    .isOne();
        }
    }
}
