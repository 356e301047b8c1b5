package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** Without pre-votes, a member votes for itself before any peer has spoken. */
class NoPreVoteTest {

    private final Script script = Script.strict(Seed.value());

    NoPreVoteTest() {
        script.timing = new MemberSetup.Timing(100 * MILLI, true, 10, false, 7 * SECOND);
        script.found(3);
    }

    @Test
    void aRolledBackMemberDoesNotVoteForItselfInATermInWhichItHasVoted() {
        Host victim = script.leader();
        Host heir = script.others(victim).getFirst();
        script.run(5 * SECOND);
        SimDisk image = victim.image();
        script.lead(heir);
        script.put(heir, "k", "new");
        script.run(5 * SECOND);
        victim.kill(false);
        victim.replaceDisk(image);
        script.isolate(victim, true);

        script.start(victim);
        long term = script.leadership(victim).term();
        script.run(5 * SECOND);

        assertThat(script.leadership(victim).term()).isEqualTo(term);
        script.lead(script.others(victim, heir).getFirst()); // a leader that holds none of its acknowledgements
        script.net.heal();
        script.awaitReady();
        assertThat(script.api.value(victim, "k")).isEqualTo("new");
    }

    @Test
    void aBareMajorityElectsALeaderAfterAllWereDown() {
        script.put(script.leader(), "k", "v");
        script.hosts.forEach(host -> host.kill(true));

        script.others(script.host(3)).forEach(script::start);

        script.put(script.leader(), "k", "w");
        assertThat(script.api.value(script.leader(), "k")).isEqualTo("w");
    }
}
