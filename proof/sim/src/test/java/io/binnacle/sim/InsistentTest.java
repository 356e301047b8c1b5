package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.sim.client.Insistent;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import org.junit.jupiter.api.Test;

/** Members that can reach a quorum must respond, and a member that cannot must not. */
class InsistentTest {

    private static final long SILENCE_NANOS_MAX = 5 * Script.SECOND;

    private static Insistent asking(Script script, Host host) {
        Insistent client = new Insistent(script.world, host, script.link(9, host));
        client.next();
        return client;
    }

    @Test
    void mostMembersAnswerSoonAfterTheirLeaderHearsNobodyAnyMore() throws Exception {
        Script script = new Script(8, 3, 10_000);
        Host deaf = script.leader();
        Host sound = script.follower();
        for (Host other : script.hosts) {
            if (other != deaf) script.net.cut(other, deaf, true);
        }
        Insistent client = asking(script, sound);

        script.run(8 * Script.SECOND);

        assertThatCode(() -> client.end(SILENCE_NANOS_MAX)).doesNotThrowAnyException();
    }

    @Test
    void aMemberWithoutMostOfTheOthersIsFoundSilent() throws Exception {
        Script script = new Script(8, 3, 10_000);
        Host alone = script.leader();
        script.isolate(alone, true);
        Insistent client = asking(script, alone);

        script.run(8 * Script.SECOND);

        assertThatThrownBy(() -> client.end(SILENCE_NANOS_MAX))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("did not respond");
    }
}
