package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.applyloop.Published;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group's members, complete except for sockets, stay in agreement under any fault. */
class GroupTest {

    private final long seed = Seed.value();
    private final Script script = Script.strict(seed);

    @Test
    void aFollowerThatWasAwayForLongTakesASnapshotWhileItsReadersFinishOnWhatTheyHold() throws Exception {
        script.found(3);
        Host away = script.follower();
        script.core.putAll(away, 10, "v");
        script.core.settle();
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
        assertThat(Check.present(pair).value().toUtf8()).isEqualTo("v-3");
        held.kv().release();

        script.core.putAll(away, 10, "v"); // and it continues from there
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

            script.awaitReady(away);

            assertThat(script.world.now() - beganNanos)
                    .as("seed %d, round %d", seed, round)
                    .isLessThan(script.member(away).setup().timing().requestTimeoutNanos() / 2);
        }
        assertThat(script.net.snapshots()).isGreaterThan(10);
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

    /** Waits until all have settled, and compares their keys and members. */
    private void assertEqual() {
        script.core.settle();
        List<Host> hosts = script.running();
        for (Host host : hosts) {
            assertThat(script.core.hash(host))
                    .as("seed %d: hash of %s", seed, "m" + host.number())
                    .isEqualTo(script.core.hash(hosts.getFirst()));
            assertThat(script.members(host))
                    .as("seed %d: members of %s", seed, "m" + host.number())
                    .isEqualTo(script.members(hosts.getFirst()));
        }
    }
}
