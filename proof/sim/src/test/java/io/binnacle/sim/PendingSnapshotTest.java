package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.member.replication.snapshots.StartState;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a member does between receiving a snapshot and installing it. */
class PendingSnapshotTest {

    private static final long INSTALL_NANOS = 600 * SECOND;

    private final Script script = Script.strict(Seed.value());

    @Test
    void aMemberThatInstallsASnapshotIsElectedIfOnlyItCanBeAndThenHandsOver() throws Exception {
        Host installing = installingWithTheLongestLog();
        Host other =
                script.others(installing).stream().filter(Host::isUp).findAny().orElseThrow();
        long began = script.world.now();

        assertThat(script.leader()).isSameAs(installing);
        script.until("the other leads", () -> script.leading() == other);
        script.api.keepAlive(other, script.api.grant(other, 0, 60));

        assertThat(script.world.now() - began).isLessThan(5 * SECOND);
        assertThat(script.api.value(other, "k")).isEqualTo("last");
        assertThat(raft(installing).snapshotStage()).isEqualTo(SnapshotStage.STORED);
        finishInstall(installing);
    }

    @Test
    void aLeaderThatInstallsASnapshotHandsOverThoughItsQuorumNeedsOneToo() throws Exception {
        script.keepLog(10, 5, 64 << 10);
        Host leader = script.found(5);
        List<Host> others = script.others(leader);
        Host installing = others.get(0);
        Host behind = others.get(1);
        Host current = others.get(2);
        beginInstall(installing, behind);
        long currentId = raft(current).id();
        script.net.overrides.drops = message -> message.type() == MessageType.PRE_VOTE && message.from() == currentId;
        leader.kill(false);
        others.get(3).kill(false);
        script.isolate(behind, false);
        script.until("it is elected", () -> script.leading() == installing);
        long began = script.world.now();

        script.until("one that can send a snapshot leads", () -> script.leading() == current);
        script.put(current, "k", "served");

        assertThat(script.world.now() - began).isLessThan(5 * SECOND);
        assertThat(raft(installing).snapshotStage()).isEqualTo(SnapshotStage.STORED);
        finishInstall(installing);
    }

    @Test
    void theOthersServeUnderALeaderThatInstallsASnapshot() throws Exception {
        Host installing = installingWithTheLongestLog();
        Host other =
                script.others(installing).stream().filter(Host::isUp).findAny().orElseThrow();
        script.net.overrides.drops = message -> message.type() == MessageType.TIMEOUT_NOW;
        script.run(10 * SECOND);

        long began = script.world.now();
        for (int second = 0; second < 5; second++) {
            script.put(other, "k", "v" + second);
            assertThat(script.api.value(other, "k")).isEqualTo("v" + second);
            script.run(SECOND);
        }

        assertThat(script.world.now() - began).as("hand-overs rest").isLessThan(5200 * MILLI);
        assertThat(script.leading()).isSameAs(installing);
        finishInstall(installing);
    }

    /** If it waited for a further commit, which needs its vote, the cluster would stay without a leader. */
    @Test
    void aMemberOnACopyVotesOnceItHasInstalledASnapshot() throws Exception {
        script.keepLog(10, 5, 64 << 10);
        Host leader = script.found(3);
        Host moved = script.follower();
        long id = script.id(moved);
        script.run(5 * SECOND);
        moved.kill(false);
        moved.disk().renewFiles();
        script.core.putAll(leader, 100, "v");
        script.run(SECOND);
        script.start(moved);
        script.until("it has its own log", () -> script.published(moved).appliedTerm() > 1);
        script.core.stall(moved, "apply", INSTALL_NANOS);
        script.core.awaitMatch(id);
        leader.kill(false);
        script.run(10 * SECOND);
        assertThat(script.leading()).isNull();

        moved.resume();
        script.awaitReady(moved);
        script.put(moved, "k", "served");

        assertThat(script.api.value(script.leader(), "k")).isEqualTo("served");
    }

    @Test
    void aMemberThatInstallsASnapshotTakesNoHandOver() throws Exception {
        Host installing = installing();
        Host leader = script.leader();
        long term = raft(leader).term();

        script.member(leader).raft().transferLeadership(raft(installing).id());
        script.run(3 * SECOND);

        assertThat(raft(leader).term()).as("the term").isEqualTo(term);
    }

    @Test
    void aLeaderThatInstallsASnapshotAsksEveryVoterUntilOneTakesOver() throws Exception {
        Host installing = installing();
        List<Long> asked = new ArrayList<>();
        script.net.overrides.drops = message -> {
            if (message.type() != MessageType.TIMEOUT_NOW) return false;
            if (!asked.contains(message.to())) asked.add(message.to());
            return message.to() == asked.getFirst();
        };

        elect(installing);
        script.run(4 * SECOND);

        assertThat(asked).hasSize(2);
        assertThat(raft(script.leader()).id()).isEqualTo(asked.getLast());
    }

    @Test
    void aNewMemberThatLeadsBeforeItHasAnyStateLeavesTheClusterVersionAlone() throws Exception {
        script.keepLog(10, 5, 64 << 10);
        Host old = script.found(3);
        script.core.putAll(old, 100, "v");
        script.run(6 * SECOND);
        var version = script.member(old).membership().clusterVersion();
        long id = script.api.addMember(old, 4, false);
        Host joined = script.join();
        script.core.stall(joined, "apply", INSTALL_NANOS);
        script.core.awaitMatch(id);
        script.net.overrides.drops = message -> message.type() == MessageType.TIMEOUT_NOW;

        elect(joined);
        script.run(10 * SECOND);

        assertThat(script.member(old).membership().clusterVersion()).isEqualTo(version);
    }

    @Test
    void aFollowerWhoseApplyIsAheadOfItsLogFinishesABatchAfterReceivingASnapshot() throws Exception {
        script.keepLog(10, 5, 1 << 20);
        Host leader = script.found(3);
        Host slow = script.follower();
        DiskFaults.delay(slow, DiskFaults.LOG, 20 * MILLI);
        while (!script.member(slow).agents().logIsAside()) script.put(slow, "k", "v");
        script.run(SECOND);
        DiskFaults.delay(slow, DiskFaults.LOG, 10 * SECOND);
        script.put(leader, "k", "keeps the disk busy, so that the next entries need another write");
        script.run(100 * MILLI);
        script.core.stall(slow, "apply", INSTALL_NANOS);
        script.core.putAll(leader, 50, "v");
        script.run(100 * MILLI);
        // A report of the loss before the leader has trimmed its log would make it keep the entries.
        script.net.overrides.drops = message -> message.to() == raft(slow).id();
        script.core.putAll(leader, 100, "v");
        script.net.overrides.drops = _ -> false;
        raft(leader).reportUnreachable(raft(slow).id());
        script.until("it has received a snapshot", () -> raft(slow).snapshotStage() == SnapshotStage.RECEIVED);

        slow.disk().faults(_ -> null);
        slow.resume();

        script.converged();
    }

    /** After a crash, etcd can send a database that is ahead of the index which its message names. */
    @Test
    void theCoreTakesItsMembersFromADatabaseThatIsAheadOfItsSnapshot() throws Exception {
        script.keepLog(10, 5, 1 << 20);
        Host leader = script.found(3);
        Host behind = script.follower();
        script.core.change(leader, ConfChangeType.ADD_LEARNER_NODE, 4, CoreCalls.learner(4, 4));
        script.isolate(behind, true);
        script.core.putAll(leader, 100, "v");
        script.run(SECOND);
        RaftNode sender = raft(leader);
        Bytes document = StartState.document(script.member(leader).membership());
        var named = new Snapshot(sender.confState(), sender.applied(), sender.term(), document);
        script.core.change(leader, ConfChangeType.REMOVE_NODE, 4, null);
        script.core.change(leader, ConfChangeType.ADD_LEARNER_NODE, 5, CoreCalls.learner(5, 5));
        receiveDatabase(behind, named.index());

        RaftNode receiver = raft(behind);
        receiver.step(Message.install(receiver.id(), sender.id(), sender.term(), named));
        script.member(behind).agents().wakeCore();
        script.until("it is installed", () -> receiver.snapshotStage() == SnapshotStage.INSTALLED);

        assertThat(receiver.confState().learners()).containsExactly(5L);
        sender.reportSnapshot(receiver.id(), true);
        script.converged();
        assertThat(receiver.confState().learners()).containsExactly(5L);
    }

    /** Reconnects a host, and stores the database that the leader would send under another index. */
    private void receiveDatabase(Host host, long index) throws IOException {
        List<SnapshotSource> pinned = script.net.overrides.holdSnapshots();
        script.isolate(host, false);
        script.until("a database is pinned", () -> !pinned.isEmpty());
        ByteBuffer bytes = ByteBuffer.allocate((int) pinned.getFirst().length());
        pinned.getFirst().read(0, bytes);
        pinned.getFirst().close();
        try (DiskFile out = host.disk().open(DataLayout.received(Host.DATA, index), Disk.Open.CREATE_OR_TRUNCATE)) {
            out.write(0, bytes.flip());
        }
    }

    /** One of three members, which has stored a snapshot and takes ten minutes to install it. */
    private Host installing() {
        script.keepLog(10, 5, 64 << 10);
        script.found(3);
        return beginInstall(script.follower());
    }

    /** Lets a member fall behind and store a snapshot. The others that are given stay behind, cut off. */
    private Host beginInstall(Host host, Host... behind) {
        Host leader = script.leader();
        script.isolate(host, true);
        for (Host each : behind) script.isolate(each, true);
        script.core.putAll(leader, 100, "v");
        script.run(SECOND);
        script.core.stall(host, "apply", INSTALL_NANOS);
        script.isolate(host, false);
        for (Host each : behind) script.isolate(each, true);
        script.core.awaitMatch(raft(host).id());
        return host;
    }

    /** The same, after the leader has died. Its last write has reached only this member. */
    private Host installingWithTheLongestLog() {
        Host host = installing();
        Host leader = script.leader();
        Host other = script.others(leader, host).getFirst();
        script.isolate(other, true);
        script.put(leader, "k", "last");
        leader.kill(false);
        script.isolate(other, false);
        return host;
    }

    private void finishInstall(Host host) {
        host.resume();
        script.startAll();
        script.converged();
    }

    /** Makes a member win an election although the leader lives. */
    private void elect(Host host) {
        RaftNode old = raft(script.leader());
        raft(host).step(Message.bare(MessageType.TIMEOUT_NOW, raft(host).id(), old.id(), old.term()));
        script.member(host).agents().wakeCore();
        script.until("it leads", () -> script.leading() == host);
    }

    private RaftNode raft(Host host) {
        return script.core.raft(host);
    }
}
