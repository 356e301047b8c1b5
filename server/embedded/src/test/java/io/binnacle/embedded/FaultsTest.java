package io.binnacle.embedded;

import static io.binnacle.embedded.Api.CALM;
import static io.binnacle.embedded.Api.answer;
import static io.binnacle.embedded.Api.ask;
import static io.binnacle.embedded.Api.attempt;
import static io.binnacle.embedded.Api.keys;
import static io.binnacle.embedded.Api.localKeys;
import static io.binnacle.embedded.Api.put;
import static io.binnacle.embedded.Api.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.member.state.commands.SemVer;
import io.binnacle.raft.core.Status;
import io.binnacle.raft.tracker.ProgressState;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class FaultsTest {

    private static EtcdCluster calm(int nodes, String... flags) {
        return EtcdCluster.builder()
                .withNodes(nodes)
                .withAdditionalArgs(CALM)
                .withAdditionalArgs(flags)
                .start();
    }

    private static Socket unansweredPut(EtcdMember member, String key) throws IOException {
        Socket socket = send(member, "kv/put", "{'key':'" + key + "'}");
        socket.setSoTimeout(100);
        assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
        return socket;
    }

    private static long leaderSeenBy(EtcdMember member) {
        return Long.parseUnsignedLong(
                ask(member, "maintenance/status", "{}").path("leader").asText("0"));
    }

    private static boolean sendsSnapshot(EtcdMember leader) {
        CompletableFuture<Status> status = new CompletableFuture<>();
        Api.local(leader).raft().status(status::complete);
        return status.join().members().stream().anyMatch(member -> member.state() == ProgressState.SNAPSHOT);
    }

    @Test
    void aStoppedLeaderHandsOverAndAKilledOneDoesNot() {
        try (EtcdCluster etcd = calm(3)) {
            EtcdMember first = etcd.members().getFirst();
            EtcdMember second = etcd.members().get(1);
            first.makeLeader();
            assertThat(leaderSeenBy(second)).isEqualTo(first.id());
            first.restart();
            assertThat(etcd.leader()).isNotEqualTo(first);
            first.makeLeader();
            long term = Api.local(second).raft().leadership().term();
            first.kill();
            assertThat(Api.local(second).raft().leadership().term()).isEqualTo(term);
            second.kill();
            assertThatIllegalStateException().isThrownBy(etcd::leader).withMessageContaining("etcd1 (stopped)");
        }
    }

    @Test
    void aKillFlushesNothingAnswersNobodyAndKeepsAcknowledgedWrites(@TempDir Path directory) throws IOException {
        try (EtcdCluster etcd = calm(1, "--data-dir=" + directory, "--backend-batch-interval=1h")) {
            EtcdMember member = etcd.leader();
            Wait.until(
                    "the member's own first writes",
                    () -> Api.local(member).database().storageVersion().isSameMinor(SemVer.SERVER));
            ask(member, "kv/put", "{'key':'kept','value':'bWFya2Vy'}");
            member.slowDisk(Duration.ofHours(1));
            Socket syncing = unansweredPut(member, "sync");
            Wait.until(
                    "the write to arrive", () -> Api.local(member).proposals().pending() > 0);
            member.pause();
            Socket waiting = unansweredPut(member, "lost");
            try (waiting) {
                member.kill();
            }
            assertThat(answer(syncing)).isEmpty();
            Path database = directory.resolve("member/snap/db");
            assertThat(database).content(StandardCharsets.ISO_8859_1).doesNotContain("marker");
            etcd.heal();
            assertThat(keys(member)).contains("kept").doesNotContain("lost");
            member.stop();
            assertThat(database).content(StandardCharsets.ISO_8859_1).contains("marker");
        }
    }

    @Test
    void aPauseAndASlowDiskHoldAWriteUntilTheyEnd() throws IOException {
        try (EtcdCluster etcd = calm(1)) {
            EtcdMember member = etcd.leader();
            member.pause();
            Socket paused = unansweredPut(member, "wait");
            member.resume();
            assertThat(answer(paused)).contains("revision");
            member.slowDisk(Duration.ofHours(1));
            Socket slow = unansweredPut(member, "slow");
            assertThat(localKeys(member)).containsExactly("wait");
            member.slowDisk(Duration.ZERO);
            assertThat(answer(slow)).contains("revision");
        }
    }

    @Test
    void nothingCrossesACutInEitherDirectionUntilItHeals() throws IOException {
        try (EtcdCluster etcd = calm(3)) {
            EtcdMember leader = etcd.members().getFirst();
            EtcdMember alone = etcd.members().getLast();
            leader.makeLeader();
            alone.cutOff();
            put(leader, "from");
            unansweredPut(alone, "back").close();
            assertThat(localKeys(alone)).isEmpty();
            assertThat(keys(leader)).containsExactly("from");
            alone.reconnect();
            Wait.until("the member to catch up", () -> localKeys(alone).contains("from"));
        }
    }

    @Test
    void aMemberThatStartsByASnapshotHasWhatWasWrittenMeanwhileForItsFirstClient() {
        try (EtcdCluster etcd = calm(3, "--snapshot-count=10", "--snapshot-catchup-entries=1")) {
            EtcdMember leader = etcd.members().getFirst();
            EtcdMember away = etcd.members().getLast();
            leader.makeLeader();
            away.stop();
            away.cutOff();
            for (int at = 0; at < 200; at++) put(leader, "fill");
            away.start();
            away.slowDisk(Duration.ofHours(1));
            away.reconnect();
            Wait.until("a snapshot to be on its way", () -> sendsSnapshot(leader));
            for (int at = 0; at < 2000; at++) put(leader, "fill");
            put(leader, "last");

            away.slowDisk(Duration.ZERO);

            assertThat(localKeys(away)).contains("last");
            assertThat(Api.local(leader).isReadyBySnapshot())
                    .as("whether an ordinary start waits for a quorum again")
                    .isFalse();
        }
    }

    @Test
    void theOthersReplaceALeaderThatIsKilledPausedOrCutOff() {
        try (EtcdCluster etcd = EtcdCluster.builder()
                .withNodes(3)
                .withAdditionalArgs("--heartbeat-interval=20", "--election-timeout=200")
                .start()) {
            for (Consumer<EtcdMember> fault :
                    List.<Consumer<EtcdMember>>of(EtcdMember::kill, EtcdMember::pause, EtcdMember::cutOff)) {
                EtcdMember old = etcd.leader();
                fault.accept(old);
                Wait.until(
                        "a write",
                        () -> attempt(etcd.leader(), "kv/put", "{'key':'next'}").has("header"));
                assertThat(leaderSeenBy(etcd.leader())).isNotEqualTo(old.id());
                etcd.reset();
                assertThat(localKeys(old)).isEmpty();
            }
        }
    }

    @Test
    void aJumpForwardsExpiresTheLeasesItPasses() {
        try (EtcdCluster etcd = calm(1)) {
            EtcdMember member = etcd.leader();
            ask(member, "lease/grant", "{'ID':1,'TTL':3600}");
            ask(member, "lease/grant", "{'ID':2,'TTL':86400}");
            ask(member, "kv/put", "{'key':'hour','lease':1}");
            ask(member, "kv/put", "{'key':'long','lease':2}");
            member.jumpClock(Duration.ofDays(-7));
            member.jumpClock(Duration.ofHours(2));
            assertThat(keys(member)).containsExactly("long");
            assertThatIllegalArgumentException().isThrownBy(() -> member.jumpClock(Duration.ofDays(400 * 365)));
        }
    }

    @Test
    void aResetEndsKeysHistoryLeasesUsersAlarmsAndFaults() {
        try (EtcdCluster etcd = calm(3, "--bcrypt-cost=4")) {
            EtcdMember leader = etcd.members().getFirst();
            leader.makeLeader();
            put(leader, "gone");
            ask(leader, "lease/grant", "{'TTL':3600}");
            ask(leader, "auth/user/add", "{'name':'root','password':'secret'}");
            ask(leader, "auth/role/add", "{'name':'root'}");
            ask(leader, "auth/user/grant", "{'user':'root','role':'root'}");
            ask(leader, "maintenance/alarm", "{'action':'ACTIVATE','memberID':1,'alarm':'CORRUPT'}");
            ask(leader, "auth/enable", "{}");
            etcd.members().get(1).kill();
            etcd.members().get(2).cutOff();
            leader.slowDisk(Duration.ofHours(1));
            leader.pause();

            etcd.reset();

            for (EtcdMember member : etcd.members()) {
                assertThat(localKeys(member)).isEmpty();
            }
            for (String list : List.of("lease/leases", "auth/user/list", "auth/role/list", "maintenance/alarm")) {
                assertThat(ask(leader, list, "{}").fieldNames())
                        .toIterable()
                        .as(list)
                        .containsExactly("header");
            }
            assertThat(attempt(leader, "kv/range", "{'key':'gone','revision':2}")
                            .toString())
                    .contains("compacted");
        }
    }

    @Test
    void aResetMakesRoomInAFullDatabase() {
        try (EtcdCluster etcd = calm(1, "--quota-backend-bytes=1000000", "--backend-batch-limit=1")) {
            String large = "{'key':'full','value':'" + "a".repeat(400_000) + "'}";
            Wait.until(
                    "a full database",
                    () -> attempt(etcd.leader(), "kv/put", large).toString().contains("space exceeded"));
            etcd.reset();
            ask(etcd.leader(), "kv/put", large);
        }
    }

    @Test
    void aRemovedMemberStopsAndAResetBringsItBack() {
        try (EtcdCluster etcd = calm(3, "--strict-reconfig-check=false")) {
            EtcdMember removed = etcd.members().getLast();
            etcd.members().getFirst().makeLeader();
            ask(etcd.leader(), "cluster/member/remove", "{'ID':'" + Long.toUnsignedString(removed.id()) + "'}");
            Wait.until("the member to stop", () -> !removed.isRunning());
            etcd.reset();
            assertThat(ask(removed, "cluster/member/list", "{}").get("members")).hasSize(3);
        }
    }
}
