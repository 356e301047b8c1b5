package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Forced starts, and what seeds have found in other disasters. */
class DisasterTest {

    @Test
    void aForcingFlagThatWasLeftInPlaceLosesNoAcknowledgedWrite() {
        Script script = new Script(Seed.value(), 1, 10_000);
        Host host = script.host(1);
        for (int round = 0; round < 5; round++) {
            script.put(host, "k", "v" + round);
            host.kill(true);
            script.force(host);
            assertThat(script.get(host, "k").getKvsList())
                    .as("the acknowledged write")
                    .extracting(pair -> pair.getValue().toStringUtf8())
                    .containsExactly("v" + round);
        }
    }

    @Test
    void aSoleVoterThatHasRefusedAnAdditionLosesNoAcknowledgedWrite() {
        Script script = new Script(Seed.value(), 1, 10_000);
        Host host = script.host(1);
        script.run(SECOND); // its database then lists it
        var twin = ApiCalls.addition(1, false);
        for (int round = 0; round < 5; round++) {
            assertThat(script.ask(host, Rpc.memberAdd(), twin))
                    .isInstanceOf(Answer.Failed.class)
                    .asString()
                    .contains("Peer URLs already exists");
            script.put(host, "k", "v" + round);
            host.kill(true);

            script.force(host);

            assertThat(script.api.value(host, "k")).isEqualTo("v" + round);
        }
    }

    @Test
    void aForcedSurvivorKeepsTheCommittedEntriesThatItsDatabaseLacks() {
        Script script = new Script(Seed.value(), 3, 10_000);
        Host survivor = script.leader();
        script.run(SECOND);
        long revision = script.put(survivor, "k", "v");
        script.put(survivor, "next", "its entry stores the commit index");
        script.hosts.forEach(host -> host.kill(false));
        assertThat(Backup.hash(survivor.image()).getHashRevision()).isLessThan(revision);
        script.forkHistory();

        script.force(survivor);

        assertThat(script.api.value(survivor, "k")).isEqualTo("v");
    }

    @Test
    void aForcedLearnerBecomesTheVoterAndStartsAgainWithoutTheFlag() {
        Script script = new Script(Seed.value(), 1, 10_000);
        Host learner = script.grow(true);
        script.hosts.forEach(host -> host.kill(false));
        script.forkHistory();

        script.force(learner);

        script.until("the learner votes", learner::votes);
        script.put(learner, "k", "v");
        learner.kill(true);
        script.start(learner);
        assertThat(script.api.value(learner, "k")).isEqualTo("v");
    }

    @Test
    void aFounderThatRestartsBeforeTheFirstElectionIsNotTakenForRestored() {
        Script script = new Script(Seed.value(), 3, 1);
        Host wiped = script.follower();
        script.converged();
        script.hosts.forEach(host -> host.kill(false));
        script.wipe(wiped);
        script.start(wiped);
        script.run(SECOND);
        script.restart(wiped, false);

        script.startAll();

        assertThat(script.end(wiped)).contains("its log holds nothing from that time");
    }

    @Test
    void aStrangerAtTheLeadersAddressEndsNoLease() {
        Script script = new Script(Seed.value(), 3, 10_000);
        Host leader = script.leader();
        Host follower = script.follower();
        long lease = script.api.grant(leader, 0, 60);
        script.isolate(leader, true);
        script.others(leader).forEach(host -> host.pause(10 * SECOND));
        leader.kill(false);

        Host stranger = new Host(script.world, 4, script.net, script);
        List<String> address = List.of(Setups.peerUrl(leader.number()));
        script.forkHistory();
        script.damaged.add(stranger);
        script.start(stranger, new MemberSetup.Cluster(address, Map.of("m4", address), "other", false, 1, false, null));
        script.until("the stranger serves", stranger::votes);
        follower.resume();
        var pending = script.send(follower, Rpc.leaseKeepAlive(), ApiCalls.renewal(lease), 20 * SECOND);
        script.run(SECOND / 2);

        assertThat(pending.answer)
                .as("an answer before the next leader is elected")
                .isNull();
        script.hosts.forEach(Host::resume);
        assertThat(script.api.keepAlive(follower, lease)).isEqualTo(60);
    }
}
