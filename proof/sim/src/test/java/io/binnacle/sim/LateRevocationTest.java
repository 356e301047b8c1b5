package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A lease expiry decided by one leader must not be executed by the next. */
class LateRevocationTest {

    private static final long SECOND = Script.SECOND;

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    /** Known etcd bug: the leader stalled between deciding on the expiry and proposing its entry. */
    @Test
    void aLeaseThatTheNextLeaderRenewsOutlivesTheDecisionOfTheLast() throws Exception {
        for (int seed = 1; seed <= 6; seed++) {
            Script script = new Script(seed, 3, 10_000);
            Host old = script.leader();
            LeaseGrantRequest grant =
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(2).build();
            script.must(old, "Lease/LeaseGrant", grant, LeaseGrantResponse.parser());
            script.put(old, "leased", "v", 7);
            script.run(3 * SECOND / 2);
            while (script.member(old).counts().leasesExpired.sum() == 0) script.run(1000);
            old.pause(5 * SECOND);

            Host next = script.leaderOtherThan(old);
            LeaseKeepAliveRequest keep =
                    LeaseKeepAliveRequest.newBuilder().setID(7).build();
            for (int times = 0; times < 12; times++) {
                assertThat(script.must(next, "Lease/LeaseKeepAlive", keep, LeaseKeepAliveResponse.parser())
                                .getTTL())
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
