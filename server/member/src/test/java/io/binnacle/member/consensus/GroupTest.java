package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.member.apply.Lease;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.applyloop.Published;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group's members, complete except for sockets, stay in agreement under any fault. */
class GroupTest {

    private final long seed = Seed.value();
    private final SimGroup group = new SimGroup(seed);

    @Test
    void threeFoundersElectALeaderAndReplicate() throws Exception {
        group.found("m1", "m2", "m3");

        putEach(60);
        group.settle();

        assertEqual();
        assertThat(group.node("m2").value("k7")).isEqualTo("v7");
        assertThat(group.node("m2").member().membership().members())
                .extracting(Member::name)
                .containsExactlyInAnyOrder("m1", "m2", "m3");
    }

    @Test
    void fiveMembersGoOnWhileAnyTwoAreAway() throws Exception {
        group.network.faults(0.05, 0.05);
        group.found("m1", "m2", "m3", "m4", "m5");

        SimGroup.Node first = group.awaitLeader();
        first.crash(true);
        SimGroup.Node second = group.awaitLeader();
        putEach(10);
        second.crash(true);
        group.awaitLeader();
        putEach(20);
        first.start();
        second.start();
        group.settle();

        assertEqual();
    }

    @Test
    void aFollowerThatWasAwayForLongTakesASnapshotWhileItsReadersFinishOnWhatTheyHold() throws Exception {
        group.found("m1", "m2", "m3");
        putEach(10);
        group.settle();
        SimGroup.Node away = group.follower();
        long id = away.member().id();
        Published held = away.member().database().hold();
        group.network.cut((from, to) -> from == id || to == id);

        SimGroup.Node leader = group.awaitLeader();
        for (int round = 0; round < 30; round++) putAll(leader, 10, "r" + round);
        group.network.heal();
        group.until("it has caught up", () -> away.applied() >= leader.applied());
        group.settle();

        assertThat(group.network.snapshots()).isPositive();
        assertThat(away.replaced).isPositive();
        assertEqual();
        assertThat(away.value("k3")).isEqualTo("r29-3");
        assertThat(Check.present(KvExecutor.pair(
                                held.kv(), Bytes.utf8("k3"), held.kv().revision()))
                        .value()
                        .toUtf8())
                .isEqualTo("v3");
        held.kv().release();

        putEach(10); // and it continues from there
        group.settle();
        away.crash(true);
        away.start();
        group.settle();
        assertEqual();
    }

    /** The attributes that the member publishes may come back to it only as part of the database it receives. */
    @Test
    void aMemberThatWasAwayForLongServesAsSoonAsItHasTheDatabase() throws Exception {
        group.found("m1", "m2", "m3");
        for (int round = 0; round < 30; round++) {
            SimGroup.Node away = group.follower();
            away.crash(false);
            for (int at = 0; at < 20; at++) putAll(group.awaitLeader(), 10, "r" + round);
            group.pass(31_000); // outlasts retention of the previous round's log
            putAll(group.awaitLeader(), 10, "last");
            long beganNanos = group.time.nanos();
            away.start();

            group.until("ready", away.member().health()::isReady);

            assertThat(group.time.nanos() - beganNanos)
                    .as("seed %d, round %d", seed, round)
                    .isLessThan(away.setup.timing().requestTimeoutNanos() / 2);
        }
        assertThat(group.network.snapshots()).isGreaterThan(10);
    }

    /** Such a leader's messages still arrive, so anything the others forward to it is lost until it times out. */
    @Test
    void aMemberThatStartsUnderALeaderThatHearsNobodyServesAsSoonAsThereIsAnother() throws Exception {
        group.found("m1", "m2", "m3");
        group.settle();
        SimGroup.Node deaf = group.awaitLeader();
        SimGroup.Node starts = group.follower();
        long id = deaf.member().id();
        starts.crash(false);
        group.network.cut((from, to) -> to == id);

        starts.start();
        group.until("another leader", () -> group.leader() != deaf && group.leader() != null);
        long beganNanos = group.time.nanos();
        group.until("ready", starts.member().health()::isReady);

        assertThat(group.time.nanos() - beganNanos)
                .as("seed %d", seed)
                .isLessThan(starts.setup.timing().electionNanos());
    }

    @Test
    void aFollowerIsFedFromTheLogsFilesWhereMemoryHasNoMoreOfIt() throws Exception {
        group.found(setup -> limited(setup, 100_000, 50_000, 4_000), "m1", "m2", "m3");
        SimGroup.Node away = group.follower();
        away.crash(false);

        SimGroup.Node leader = group.awaitLeader();
        for (int round = 0; round < 20; round++) putAll(leader, 20, "-".repeat(100) + round);
        away.start();
        group.settle();

        assertThat(group.network.snapshots()).isZero();
        assertEqual();
    }

    @Test
    void everyMembersPowerMayFailAtAnyTimeAndNothingAcknowledgedIsLost() throws Exception {
        group.network.faults(0.02, 0.02);
        group.found("m1", "m2", "m3");
        List<String> names = List.copyOf(group.nodes.keySet());
        List<Written> written = new ArrayList<>();
        for (int round = 0; round < 12; round++) {
            SimGroup.Node victim = group.node(names.get(group.random.nextInt(names.size())));
            writeSome(written, round);
            group.pass(group.random.nextInt(400));
            victim.crash(group.random.nextBoolean());
            if (group.random.nextInt(4) == 0) { // all members lose power
                for (SimGroup.Node other : group.running()) other.crash(true);
            }
            writeSome(written, 100 + round);
            group.pass(group.random.nextInt(3000));
            for (SimGroup.Node node : group.nodes.values()) {
                if (node.member == null) node.start();
            }
            group.awaitLeader();
        }
        group.settle();

        assertEqual();
        int acknowledged = assertKept(written);
        assertThat(acknowledged).isGreaterThan(50);
        System.out.println("group: acknowledged " + acknowledged + " of " + written.size());
    }

    @Test
    void aLeaderThatIsCutOffAnswersNoLinearizableReadAndGivesItsLeadUp() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node old = group.awaitLeader();
        putAll(old, 1, "old");
        long id = old.member().id();
        group.network.cut((from, to) -> from == id || to == id);

        SimGroup.Read during = old.read("k0");
        group.until("another leader", () -> {
            SimGroup.Node leader = group.leader();
            return leader != null && leader != old;
        });
        SimGroup.Node fresh = group.awaitLeader();
        putAll(fresh, 1, "new");
        SimGroup.Read after = old.read("k0");
        SimGroup.Read elsewhere = group.follower(fresh, old).read("k0");
        group.until("all reads ended", () -> during.done && after.done && elsewhere.done);

        assertThat(during.refusal).isNotNull();
        assertThat(after.refusal).isNotNull();
        assertThat(elsewhere.value).isEqualTo("new-0");
        assertThat(old.member().raft().leadership().local()).isFalse();
        assertThat(old.value("k0")).as("a serializable read").isEqualTo("old-0");
        group.network.heal();
        group.until("it follows", () -> "new-0".equals(old.value("k0")));
        SimGroup.Read healed = old.read("k0");
        group.until("the read ended", () -> healed.done);
        assertThat(healed.value).isEqualTo("new-0");
    }

    @Test
    void aCandidateAsksForVotesOnlyOnceItsOwnIsDurable() throws Exception {
        group.found("m1", "m2", "m3");
        group.settle();
        SimGroup.Node leader = group.awaitLeader();
        long away = leader.member().id();
        long asked = group.network.voteRequests();

        for (SimGroup.Node follower : group.running()) {
            if (follower != leader) {
                follower.disk.faults(
                        operation -> operation.path().toString().endsWith(".wal") ? new DiskFault.IoError() : null);
            }
        }
        group.network.cut((from, to) -> from == away || to == away);

        assertThatThrownBy(() -> group.pass(10_000))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("core m");
        assertThat(group.network.voteRequests()).isEqualTo(asked);
    }

    @Test
    void withoutALeaderProposalsWaitForOneAndSayWhatHappenedWhenNoneComes() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node survivor = group.follower();
        for (SimGroup.Node node : group.running()) {
            if (node != survivor) node.crash(false);
        }
        group.until(
                "it sees no leader", () -> survivor.member().raft().leadership().leader() == 0);

        SimGroup.Put vain = survivor.put("a", "1");
        SimGroup.Read read = survivor.read("a");
        group.until("its time is over", () -> vain.done() && read.done);
        assertThat(vain.outcome).isEqualTo(new Outcome.Refused(Refusal.DEADLINE_EXCEEDED));
        assertThat(read.refusal).isEqualTo(Refusal.TIMEOUT);

        SimGroup.Put patient = survivor.put("b", "2");
        for (SimGroup.Node node : group.nodes.values()) {
            if (node.member == null) node.start();
        }
        group.until("it is answered", patient::done);
        assertThat(patient.succeeded()).isTrue();
    }

    @Test
    void membersComeAsLearnersArePromotedAndGo() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node leader = group.awaitLeader();
        for (int round = 0; round < 20; round++) putAll(leader, 10, "r" + round);

        long id = 0x4444;
        Member learner = new Member(id, List.of(SimGroup.url("m4")), true, "", List.of());
        SimGroup.Node through = group.follower();
        assertThat(group.change(through, ConfChangeType.ADD_LEARNER_NODE, id, learner.toJson()))
                .isInstanceOf(Outcome.Done.class);
        group.settle();
        SimGroup.Node joined = group.newcomer("m4", List.of("m1", "m2", "m3", "m4"));
        joined.start(SimGroup.remote(leader));
        assertThat(joined.member().id()).isEqualTo(id);
        group.awaitReady();
        group.settle();
        assertEqual();
        assertThat(group.describe(joined).learner()).isTrue();

        Bytes promotion = Bytes.utf8("{\"id\":" + id + ",\"peerURLs\":null,\"isPromote\":true}");
        assertThat(group.change(leader, ConfChangeType.ADD_NODE, id, promotion)).isInstanceOf(Outcome.Done.class);
        group.settle();
        assertThat(group.describe(joined).learner()).isFalse();

        SimGroup.Node gone = group.awaitLeader();
        assertThat(group.change(
                        group.follower(),
                        ConfChangeType.REMOVE_NODE,
                        gone.member().id(),
                        null))
                .isInstanceOf(Outcome.Done.class);
        group.until("the removed one ends", () -> gone.removed);
        gone.crash(false);
        group.nodes.remove(gone.name);
        group.awaitLeader();
        putEach(9);
        group.settle();
        assertEqual();
        assertThat(group.node("m4").member().membership().removed()).hasSize(1);
        joined.crash(true);
        joined.start();
        group.settle();
        assertEqual();
    }

    @Test
    void aLeaseOutlivesItsLeaderAndEndsUnderTheNext() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node leader = group.awaitLeader();
        SimGroup.Put grant = leader.propose(
                Kind.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(77).setTTL(10).build());
        group.until("granted", grant::done);
        group.settle();
        group.pass(5_000);

        leader.crash(true);
        SimGroup.Node next = group.awaitLeader();
        group.until(
                "it decides about leases",
                () -> next.member().published().leases().primary());
        Lease lease = Check.present(next.member().published().leases().find(77));
        assertThat(lease.remainingNanos(next.member().clock().nanoTime())).isGreaterThan(10_000_000_000L);
        leader.start();
        group.pass(9_000);
        assertThat(next.member().published().leases().find(77)).isNotNull();
        group.until(
                "it has ended everywhere",
                () -> group.running().stream()
                        .allMatch(node -> node.member().published().leases().find(77) == null));
        group.settle();
        assertEqual();
    }

    @Test
    void theLeadIsHandedOverOnRequest() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node leader = group.awaitLeader();
        SimGroup.Node next = group.follower();

        leader.member().raft().transferLeadership(next.member().id());
        group.until("it leads", () -> next.member().raft().leadership().local());

        putEach(9);
        group.settle();
        assertEqual();
    }

    private record Written(SimGroup.Put put, String key, String value) {}

    private void writeSome(List<Written> written, int round) {
        for (SimGroup.Node node : group.running()) {
            for (int at = 0; at < 5; at++) {
                String key = "w" + round + node.name + at;
                written.add(new Written(node.put(key, "value"), key, "value"));
            }
        }
    }

    private int assertKept(List<Written> written) {
        int acknowledged = 0;
        for (Written write : written) {
            if (!write.put.succeeded()) continue;
            acknowledged++;
            for (SimGroup.Node node : group.running()) {
                assertThat(node.value(write.key))
                        .as("seed %d: %s on %s", seed, write.key, node.name)
                        .isEqualTo(write.value);
            }
        }
        return acknowledged;
    }

    static MemberSetup limited(MemberSetup from, long snapshotCount, long catchupEntries, long logBytesMax) {
        return new MemberSetup(
                from.attributes(),
                from.cluster(),
                from.timing(),
                new MemberSetup.Log(
                        from.log().walDir(),
                        snapshotCount,
                        from.log().snapshotsMax(),
                        catchupEntries,
                        from.log().walsMax(),
                        logBytesMax),
                from.storage());
    }

    private void putAll(SimGroup.Node through, int count, String value) {
        List<SimGroup.Put> puts = new ArrayList<>();
        for (int at = 0; at < count; at++) puts.add(through.put("k" + at, value + "-" + at));
        group.until("all puts answered", () -> puts.stream().allMatch(SimGroup.Put::done));
        assertThat(puts).allMatch(SimGroup.Put::succeeded);
    }

    /** Puts through each member in turn. A forwarded put may be lost in transit and is then retried. */
    private void putEach(int count) {
        List<SimGroup.Node> nodes = group.running();
        for (int at = 0; at < count; at++) {
            SimGroup.Node node = nodes.get(at % nodes.size());
            SimGroup.Put put;
            while (true) {
                put = node.put("k" + at, "v" + at);
                group.until("put answered", put::done);
                if (put.succeeded()) break;
                group.pass(20); // an outgoing leader rejects at once until it learns of the new one
            }
        }
    }

    private void assertEqual() {
        List<SimGroup.Node> nodes = group.running();
        for (SimGroup.Node node : nodes) {
            assertThat(node.hash())
                    .as("seed %d: hash of %s", seed, node.name)
                    .isEqualTo(nodes.getFirst().hash());
            assertThat(node.member().membership().members())
                    .as("seed %d: members of %s", seed, node.name)
                    .isEqualTo(nodes.getFirst().member().membership().members());
        }
    }
}
