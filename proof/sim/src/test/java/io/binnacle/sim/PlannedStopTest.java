package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.replication.cluster.LeadershipHandover;
import io.binnacle.raft.MessageType;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member stops as the server does, under writers that require a leader and do not wait for their answers. */
class PlannedStopTest {

    private static final long WRITE_NANOS = 20 * MILLI;

    private final Script script = Script.strict(Seed.value());
    private final List<Host> written = new ArrayList<>();
    private final Map<Host, Integer> open = new HashMap<>();
    private final List<String> failures = new ArrayList<>();
    private int sent;

    private Host found(int members) throws Exception {
        script.keepLog(10_000, 5_000, 256L << 20);
        script.found(members);
        script.core.settle();
        written.addAll(script.hosts);
        write();
        script.run(200 * MILLI);
        return script.leader();
    }

    private void write() {
        written.forEach(this::put);
        script.world.after(WRITE_NANOS, this::write);
    }

    private void put(Host host) {
        sent++;
        open.merge(host, 1, Integer::sum);
        Metadata headers = Metadata.of("hasleader", "true");
        new Hearing<>(script, host, 1, Rpc.put(), headers) {
            @Override
            public void ended(Status status) {
                open.merge(host, -1, Integer::sum);
                if (!status.ok()) failures.add("host " + host.number() + ": " + status);
            }
        }.send(ApiCalls.putOf("k", "v").toBuilder());
    }

    private void drain(Host host) {
        written.remove(host);
        script.until("its calls have ended", () -> open.getOrDefault(host, 0) == 0);
    }

    /** Returns how long the hand-over took. */
    private long stop(Host host) throws Exception {
        drain(host);
        long began = script.world.now();
        CompletableFuture<Void> done = LeadershipHandover.begin(script.member(host));
        script.until("it may stop", done::isDone);
        host.stop();
        return script.world.now() - began;
    }

    private void assertEachWriteWasAppliedOnce() {
        script.run(200 * MILLI);
        script.hosts.forEach(this::drain);
        assertThat(failures).isEmpty();
        assertThat(script.get(script.leader(), "k").getKvs(0).getVersion()).isEqualTo(sent);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLeaderWaitsForAPausedMember(boolean learner) throws Exception {
        Host leader = found(3);
        Host paused = script.follower();
        if (learner) {
            written.clear();
            paused = script.grow(true);
        }
        paused.pause(400 * MILLI);
        script.run(100 * MILLI);
        assertThat(stop(leader)).isBetween(250 * MILLI, 600 * MILLI);
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void theLeaderForwardsWhatAMemberSendsBeforeItHearsOfTheNewTerm() throws Exception {
        Host leader = found(3);
        long old = script.id(leader);
        long deaf = script.id(script.follower());
        long untilNanos = script.world.now() + 700 * MILLI;
        script.net.overrides.drops = message -> message.to() == deaf
                && (message.from() != old || message.type() == MessageType.APP)
                && script.world.now() < untilNanos;
        script.run(50 * MILLI);
        stop(leader);
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void aMemberThatHasJustHandedOverWaitsToo() throws Exception {
        Host leader = found(3);
        List<Host> others = script.others(leader);
        drain(leader);
        script.net.cut(others.get(0), others.get(1), true);
        script.world.after(700 * MILLI, script.net::heal);
        script.lead(others.get(0));
        stop(leader);
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void anHeirThatDoesNotTakeOverIsReplaced() throws Exception {
        Host leader = found(3);
        List<Long> ignoring = new ArrayList<>();
        script.net.overrides.drops = message -> {
            if (message.type() != MessageType.TIMEOUT_NOW) return false;
            if (ignoring.isEmpty()) ignoring.add(message.to());
            return ignoring.contains(message.to());
        };
        assertThat(stop(leader)).isLessThan(1500 * MILLI);
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void anHeirThatCampaignsAfterTheTransferHasTimedOutLacksNoEntry() throws Exception {
        Host leader = found(3);
        drain(leader);
        long lastIndex = script.member(leader).raft().filter().lastIndex();
        script.net.overrides.drops = message -> message.type() == MessageType.TIMEOUT_NOW;
        CompletableFuture<Void> done = LeadershipHandover.begin(script.member(leader));
        script.run(2500 * MILLI);
        assertThat(script.member(leader).raft().filter().lastIndex()).isEqualTo(lastIndex);
        script.net.overrides.drops = _ -> false;
        script.until("it may stop", done::isDone);
        leader.stop();
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void aDeadMemberDoesNotDelayTheStop() throws Exception {
        Host leader = found(5);
        Host dead = script.follower();
        drain(dead);
        dead.kill(false);
        assertThat(stop(leader)).isLessThan(300 * MILLI);
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void aMemberThatNeverAnswersDelaysTheStopByFiveSeconds() throws Exception {
        Host leader = found(3);
        Host paused = script.follower();
        drain(paused);
        paused.pause(60 * SECOND);
        script.run(100 * MILLI);
        assertThat(stop(leader)).isBetween(4900 * MILLI, 5300 * MILLI);
    }

    @Test
    void aLeaderWhoseOthersStopMeanwhileWaitsForNobody() throws Exception {
        Host leader = found(3);
        script.hosts.forEach(this::drain);
        script.world.after(MILLI, () -> script.others(leader).forEach(other -> other.kill(false)));
        assertThat(stop(leader)).isLessThan(300 * MILLI);
    }

    @Test
    void proposalsWaitWhileTheWayToTheLeaderIsFull() throws Exception {
        found(3);
        script.net.overrides.takesProposals = false;
        script.run(50 * MILLI);
        script.net.overrides.drops = message -> message.type() == MessageType.PROP;
        script.run(300 * MILLI);
        script.net.overrides.drops = _ -> false;
        script.net.overrides.takesProposals = true;
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void aMemberThatHasJustStartedGivesItsLeaderAFullElectionTimeout() throws Exception {
        Host leader = found(3);
        Host follower = script.follower();
        for (int restart = 0; restart < 5; restart++) { // each start draws another timeout
            stop(follower);
            script.start(follower);
            script.awaitReady();
            written.add(follower);
            leader.pause(800 * MILLI);
            script.run(SECOND);
        }
        assertEachWriteWasAppliedOnce();
    }

    @Test
    void restartsInTurnBesideRandomPausesFailNoWrite() throws Exception {
        found(3);
        SplittableRandom random = script.world.stream("pauses");
        for (int restart = 0; restart < Seed.count(9, 300); restart++) {
            Host host = script.hosts.get(restart % 3);
            drain(host);
            script.others(host).get(random.nextInt(2)).pause(random.nextLong(400 * MILLI));
            stop(host);
            script.start(host);
            script.awaitReady();
            written.add(host);
            script.run(random.nextLong(100 * MILLI));
        }
        assertEachWriteWasAppliedOnce();
    }
}
