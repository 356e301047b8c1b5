package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.base.Check;
import io.binnacle.member.applyloop.ApplyLoop;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The hash checks raise no alarm in a healthy cluster. */
class FalseAlarmTest {

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    @Test
    void aFollowerMayLagBehindTheCompactionOfAnEmptiedStore() throws IOException {
        Script script = new Script(1, 3, 10_000);
        Host leader = script.leader();
        script.compact(leader, script.put(leader, "k", "v"));
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(Script.utf8("k")).build();
        long emptied = script.must(leader, "KV/DeleteRange", delete, DeleteRangeResponse.parser())
                .getHeader()
                .getRevision();
        script.converged();
        Life slow = Check.present(script.follower().life());
        slow.hold(
                slow.agents().stream()
                        .filter(ApplyLoop.class::isInstance)
                        .findFirst()
                        .orElseThrow(),
                12 * Script.SECOND);
        script.compact(leader, emptied);
        script.run(12 * Script.SECOND);
        assertThat(script.member(leader).published().alarms().raised())
                .as("alarms")
                .isEmpty();
    }
}
