package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.Agent;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** One agent in a process can stall while the others keep running. */
class StandstillTest {

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    private static Agent agent(Life life, String name) {
        return life.agents().stream()
                .filter(agent -> agent.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aMemberThatDoesNotApplyTakesPartAndCatchesUp() throws Exception {
        Script script = new Script(5, 3, 10_000);
        Host host = script.follower();
        Life life = Objects.requireNonNull(host.life());
        LocalMember member = life.member();
        script.put(script.leader(), "a", "before");
        script.converged();

        life.hold(agent(life, "apply"), 5 * Script.SECOND);
        long applied = member.published().appliedIndex();
        script.puts(script.leader(), "a", 10);

        assertThat(member.published().appliedIndex()).isEqualTo(applied);
        assertThat(member.raft().committed()).isGreaterThanOrEqualTo(applied + 10);

        script.converged();
        assertThat(script.get(host, "a").getKvs(0).getVersion()).isEqualTo(11);
    }
}
