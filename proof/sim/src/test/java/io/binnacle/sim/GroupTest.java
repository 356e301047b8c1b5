package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.member.apply.Lease;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.applyloop.Published;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group's members, complete except for sockets, stay in agreement under any fault. */
class GroupTest {

    private final long seed = Seed.value();
    private final Script script = Script.strict(seed);

    @Test
    void threeFoundersReplicateUnderTheLeaderTheyElectAndUnderTheOneItHandsOverTo() throws Exception {
        script.found(3);

        putEach(30);
        script.lead(script.follower());
        putEach(60);
        assertEqual();
        assertThat(script.core.value(script.host(2), "k7")).isEqualTo("v7");
        assertThat(script.member(script.host(2)).membership().members())
                .extracting(Member::name)
                .containsExactlyInAnyOrder("m1", "m2", "m3");
    }

    @Test
    void fiveMembersGoOnWhileAnyTwoAreAway() throws Exception {
        script.net.unreliable(0.05);
        script.found(5);

        Host first = script.leader();
        first.kill(true);
        Host second = script.leader();
        putEach(10);
        second.kill(true);
        script.leader();
        putEach(20);
        script.start(first);
        script.start(second);
        assertEqual();
    }

    @Test
    void aFollowerThatWasAwayForLongTakesASnapshotWhileItsReadersFinishOnWhatTheyHold() throws Exception {
        script.found(3);
        putEach(10);
        script.core.settle();
        Host away = script.follower();
        Published held = script.member(away).database().hold();
        script.isolate(away, true);

        Host leader = script.leader();
        for (int round = 0; round < 30; round++) script.core.putAll(leader, 10, "r" + round);
        script.net.heal();
        script.until("it has caught up", () -> script.core.applied(away) >= script.core.applied(leader));
        script.core.settle();

        assertThat(script.net.snapshots()).isPositive();
        assertThat(Check.present(away.life()).snapshotsInstalled()).isPositive();
        assertEqual();
        assertThat(script.core.value(away, "k3")).isEqualTo("r29-3");
        var pair = KvExecutor.pair(held.kv(), Bytes.utf8("k3"), held.kv().revision());
        assertThat(Check.present(pair).value().toUtf8()).isEqualTo("v3");
        held.kv().release();

        putEach(10); // and it continues from there
        script.core.settle();
        script.core.powerCycle(away);
        assertEqual();
    }

    /** The attributes that the member publishes may come back to it only as part of the database it receives. */
    @Test
    void aMemberThatWasAwayForLongServesAsSoonAsItHasTheDatabase() throws Exception {
        script.found(3);
        for (int round = 0; round < 30; round++) {
            Host away = script.follower();
            away.kill(false);
            for (int at = 0; at < 20; at++) script.core.putAll(script.leader(), 10, "r" + round);
            script.run(31 * SECOND); // outlasts retention of the previous round's log
            script.core.putAll(script.leader(), 10, "last");
            long beganNanos = script.world.now();
            script.start(away);

            script.until("ready", script.member(away).health()::isReady);

            assertThat(script.world.now() - beganNanos)
                    .as("seed %d, round %d", seed, round)
                    .isLessThan(script.member(away).setup().timing().requestTimeoutNanos() / 2);
        }
        assertThat(script.net.snapshots()).isGreaterThan(10);
    }

    /** Such a leader's messages still arrive, so anything the others forward to it is lost until it times out. */
    @Test
    void aMemberThatStartsUnderALeaderThatHearsNobodyServesAsSoonAsThereIsAnother() throws Exception {
        script.found(3);
        script.core.settle();
        Host deaf = script.leader();
        Host starts = script.follower();
        starts.kill(false);
        for (Host other : script.others(deaf)) script.net.cut(other, deaf, true);

        script.start(starts);
        script.leaderOtherThan(deaf);
        long beganNanos = script.world.now();
        script.until("ready", script.member(starts).health()::isReady);

        assertThat(script.world.now() - beganNanos)
                .as("seed %d", seed)
                .isLessThan(script.member(starts).setup().timing().electionNanos());
    }

    @Test
    void aFollowerIsFedFromTheLogsFilesWhereMemoryHasNoMoreOfIt() throws Exception {
        script.keepLog(100_000, 50_000, 4_000);
        script.found(3);
        Host away = script.follower();
        away.kill(false);

        Host leader = script.leader();
        for (int round = 0; round < 20; round++) script.core.putAll(leader, 20, "-".repeat(100) + round);
        script.start(away);
        script.core.settle();

        assertThat(script.net.snapshots()).isZero();
        assertEqual();
    }

    @Test
    void aLeaderThatIsCutOffAnswersNoLinearizableReadAndGivesItsLeadUp() throws Exception {
        script.found(3);
        Host old = script.leader();
        script.core.putAll(old, 1, "old");
        script.isolate(old, true);

        CoreCalls.Read during = script.core.read(old, "k0");
        Host fresh = script.leaderOtherThan(old);
        Host third = script.others(old, fresh).getFirst();
        script.core.putAll(fresh, 1, "new");
        CoreCalls.Read after = script.core.read(old, "k0");
        CoreCalls.Read elsewhere = script.core.read(third, "k0");
        script.until("all reads ended", () -> during.done && after.done && elsewhere.done);

        assertThat(during.refusal).isNotNull();
        assertThat(after.refusal).isNotNull();
        assertThat(elsewhere.value).isEqualTo("new-0");
        assertThat(script.core.leadership(old).local()).isFalse();
        assertThat(script.core.value(old, "k0")).as("a serializable read").isEqualTo("old-0");
        script.net.heal();
        script.until("it follows", () -> "new-0".equals(script.core.value(old, "k0")));
        CoreCalls.Read healed = script.core.read(old, "k0");
        script.until("the read ended", () -> healed.done);
        assertThat(healed.value).isEqualTo("new-0");
    }

    @Test
    void aCandidateAsksForVotesOnlyOnceItsOwnIsDurable() throws Exception {
        script.found(3);
        script.core.settle();
        Host leader = script.leader();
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
        script.until("it sees no leader", () -> script.core.leadership(survivor).leader() == 0);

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

    @Test
    void membersComeAsLearnersArePromotedAndGo() throws Exception {
        script.found(3);
        Host leader = script.leader();
        for (int round = 0; round < 20; round++) script.core.putAll(leader, 10, "r" + round);

        long id = 0x4444;

        Host through = script.follower();
        script.core.change(through, ConfChangeType.ADD_LEARNER_NODE, id, CoreCalls.learner(id, 4));
        script.core.settle();
        Host joined = script.join();
        assertThat(script.member(joined).id()).isEqualTo(id);
        script.awaitReady();
        assertEqual();
        assertThat(script.core.listing(joined).learner()).isTrue();

        script.core.change(leader, ConfChangeType.ADD_NODE, id, CoreCalls.promotion(id));
        script.core.settle();
        assertThat(script.core.listing(joined).learner()).isFalse();

        Host gone = script.leader();
        script.core.change(
                script.follower(),
                ConfChangeType.REMOVE_NODE,
                script.member(gone).id(),
                null);
        script.end(gone);
        script.hosts.remove(gone);
        script.leader();
        putEach(9);
        assertEqual();
        assertThat(script.member(script.host(4)).membership().removed()).hasSize(1);
        script.core.powerCycle(joined);
        assertEqual();
    }

    @Test
    void aLeaseOutlivesItsLeaderAndEndsUnderTheNext() throws Exception {
        script.found(3);
        Host leader = script.leader();
        script.api.grant(leader, 77, 10);
        script.core.settle();
        script.run(5 * SECOND);

        leader.kill(true);
        Host next = script.leader();
        script.until(
                "it decides about leases",
                () -> script.member(next).published().leases().primary());
        Lease lease = Check.present(script.member(next).published().leases().find(77));
        assertThat(lease.remainingNanos(script.member(next).clock().nanoTime())).isGreaterThan(10_000_000_000L);
        script.start(leader);
        script.run(9 * SECOND);
        assertThat(script.member(next).published().leases().find(77)).isNotNull();
        script.untilAll(
                "it has ended everywhere", member -> member.published().leases().find(77) == null);
        assertEqual();
    }

    /** Puts through each member in turn. A forwarded put may be lost in transit and is then retried. */
    private void putEach(int count) {
        List<Host> hosts = script.running();
        for (int at = 0; at < count; at++) {
            Host host = hosts.get(at % hosts.size());
            CoreCalls.Write put;
            while (true) {
                put = script.core.put(host, "k" + at, "v" + at);
                script.until("put answered", put::done);
                if (put.succeeded()) break;
                script.run(20 * MILLI); // an outgoing leader rejects at once until it learns of the new one
            }
        }
    }

    /** Waits until all have settled, and compares their keys and members. */
    private void assertEqual() {
        script.core.settle();
        List<Host> hosts = script.running();
        for (Host host : hosts) {
            assertThat(script.core.hash(host))
                    .as("seed %d: hash of %s", seed, "m" + host.number())
                    .isEqualTo(script.core.hash(hosts.getFirst()));
            assertThat(script.member(host).membership().members())
                    .as("seed %d: members of %s", seed, "m" + host.number())
                    .isEqualTo(script.member(hosts.getFirst()).membership().members());
        }
    }

    /** One agent in a process can stall while the others keep running. */
    @Test
    void aMemberThatDoesNotApplyTakesPartAndCatchesUp() throws Exception {
        script.found(3);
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
