package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.consensus.LocalMember;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** One agent in a process can stall while the others keep running. */
class StandstillTest {

    @Test
    void aMemberThatDoesNotApplyTakesPartAndCatchesUp() throws Exception {
        Script script = new Script(5, 3, 10_000);
        Host host = script.follower();
        LocalMember member = script.member(host);
        script.put(script.leader(), "a", "before");
        script.converged();

        script.core.stall(host, "apply", 5 * Script.SECOND);
        long applied = member.published().appliedIndex();
        script.puts(script.leader(), "a", 10);

        assertThat(member.published().appliedIndex()).isEqualTo(applied);
        assertThat(member.raft().committed()).isGreaterThanOrEqualTo(applied + 10);

        script.converged();
        assertThat(script.get(host, "a").getKvs(0).getVersion()).isEqualTo(11);
    }
}
