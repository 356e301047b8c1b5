package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how long a cluster stays leaderless after its leader dies, and how soon a member is back. */
class FailoverTest {

    private static final long SEED = Seed.value();
    private static final int KILLS = Seed.count(100, 500);
    /** 1.5 times the one-second election timeout. */
    private static final long MOST_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final Script script = Script.strict(SEED);

    @Test
    void aStartingMemberSoonRepeatsAPublicationThatNeverReachedTheLeader() throws Exception {
        script.found(3);
        Host follower = script.follower();
        follower.kill(false);
        List<Message> lost = new ArrayList<>();
        script.net.overrides.drops = message -> message.type() == MessageType.PROP && lost.add(message);
        script.start(follower);
        script.run(500 * MILLI);
        assertThat(script.isReady(follower)).isFalse();
        assertThat(lost).isNotEmpty();

        script.net.overrides.drops = _ -> false;
        script.run(2 * SECOND);

        assertThat(script.isReady(follower)).isTrue();
    }

    @Test
    void aNewMemberJoinsAlthoughTheFirstOneItAsksLagsBehind() throws Exception {
        script.found(3);
        script.isolate(script.host(1), true);
        script.run(5 * SECOND);
        long id = 0x4444;
        script.core.change(script.host(2), ConfChangeType.ADD_LEARNER_NODE, id, CoreCalls.learner(id, 4));

        script.net.overrides.firstPeerResponds = true;
        Host joined = script.join();

        assertThat(script.id(joined)).isEqualTo(id);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void thoseThatAreLeftNeverSplitTheirVotes(int members) throws Exception {
        script.net.overrides.latencyNanos = 5 * MILLI;
        script.found(members);
        for (int kill = 1; kill <= KILLS; kill++) {
            Host leader = script.leader();
            script.core.settle();
            long diedNanos = script.world.now();
            leader.kill(false);

            Host next = script.leader();

            assertThat(script.world.now() - diedNanos)
                    .as("-Dtest.seed=%d, kill %d", SEED, kill)
                    .isLessThan(MOST_NANOS);
            long term = script.leadership(next).term();
            script.start(leader);
            script.untilAll("all follow", member -> member.raft().leadership().term() == term);
        }
    }

    /** Time that a member spends paused must not count as silence from its leader. The script checks every vote. */
    @Test
    void aMemberThatWasPausedStaysLoyalToTheLeaderItHearsOfOnceItIsBack() throws Exception {
        for (long seed = 1; seed <= 25; seed++) {
            Script trio = new Script(seed, 3, 10_000);
            trio.run(10 * SECOND);
            Host leader = trio.leader();
            trio.follower().pause(3 * SECOND);
            trio.run(2_980 * MILLI);
            leader.kill(false);
            trio.run(20 * MILLI);
            trio.start(leader); // soon requests votes, since others contact it
            trio.run(2 * SECOND);
            assertThat(trio.deaths).isEmpty();
        }
    }

    /** Such a leader's messages still arrive, so anything the others forward to it is lost until it times out. */
    @Test
    void aMemberThatStartsUnderALeaderThatHearsNobodyServesAsSoonAsThereIsAnother() throws Exception {
        Host deaf = script.found(3);
        script.core.settle();
        Host starts = script.follower();
        starts.kill(false);
        for (Host other : script.others(deaf)) script.net.cut(other, deaf, true);

        script.start(starts);
        script.leaderOtherThan(deaf);
        long beganNanos = script.world.now();
        script.awaitReady(starts);

        assertThat(script.world.now() - beganNanos)
                .as("seed %d", SEED)
                .isLessThan(script.member(starts).setup().timing().electionNanos());
    }

    @Test
    void aCandidateAsksForVotesOnlyOnceItsOwnIsDurable() throws Exception {
        Host leader = script.found(3);
        script.core.settle();
        List<Message> voteRequests = new ArrayList<>();
        script.net.overrides.drops = message -> message.type() == MessageType.VOTE && voteRequests.add(message);

        for (Host follower : script.others(leader))
            DiskFaults.failSyncs(follower, DiskFaults.LOG, new DiskFault.IoError());
        script.isolate(leader, true);

        assertThatThrownBy(() -> script.run(10 * SECOND))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("has crashed")
                .hasStackTraceContaining("Input/output error");
        assertThat(voteRequests).isEmpty();
    }

    @Test
    void withoutALeaderProposalsWaitForOneAndSayWhatHappenedWhenNoneComes() throws Exception {
        script.found(3);
        Host survivor = script.follower();
        for (Host host : script.others(survivor)) host.kill(false);
        script.until("it sees no leader", () -> script.leadership(survivor).leader() == 0);

        CoreCalls.Write vain = script.core.put(survivor, "a", "1");
        CoreCalls.Read read = script.core.read(survivor, "a");
        script.until("its time is over", () -> vain.done() && read.done);
        assertThat(vain.outcome).isEqualTo(new Outcome.Refused(Refusal.DEADLINE_EXCEEDED));
        assertThat(read.refusal).isEqualTo(Refusal.TIMEOUT);

        CoreCalls.Write patient = script.core.put(survivor, "b", "2");
        script.startAll();
        script.until("it is answered", patient::done);
        assertThat(patient.succeeded()).isTrue();
    }
}
