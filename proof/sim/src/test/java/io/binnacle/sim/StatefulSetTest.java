package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.io.DataLayout;
import io.binnacle.io.MemberFiles;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.health.MemberState;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What pods must not do, and what they say instead. */
class StatefulSetTest {
    private final Pods set = new Pods(Seed.value());

    /** Backs up three pods, and restores so many from that. */
    private void restoreThreeAs(int replicas) {
        set.resize(3);
        set.restore("monday");
        set.resize(replicas);
    }

    private void expectWait(int ordinal, String reason) {
        set.pass(60 * SECOND);
        assertThat(set.ready()).doesNotContain(set.pod(ordinal));
        assertThat(set.pod(ordinal).waitsFor()).contains(reason);
    }

    /** What was put aside on a pod's volume. */
    private static List<String> leftovers(Host host) throws IOException {
        return host.disk().list(Host.DATA).stream()
                .filter(name -> name.startsWith(MemberFiles.QUARANTINE))
                .toList();
    }

    @Test
    void silenceFoundsNoCluster() {
        set.pending.add(2);
        set.scale(3);
        expectWait(0, "etcd-2 does not answer");
        set.apiDownUntil = set.now() + 65 * SECOND;
        expectWait(0, "cannot read the StatefulSet");
        set.pending.clear();
        set.expectWhole();
    }

    @Test
    void theClusterScalesOnOldVolumesWithTheLeaderAmongThoseThatGo() throws IOException {
        for (int replicas : new int[] {1, 3, 5, 3, 1, 5, 1}) {
            set.resize(replicas);
            set.script.lead(set.pod(replicas - 1));
        }
        for (Host host : set.hosts) assertThat(leftovers(host)).as("old data").isEmpty();
    }

    @Test
    void neitherASignalNorAScaleToZeroRemovesAMember() {
        set.resize(3);
        List<Long> ids = set.ids();
        set.apiDownUntil = set.now() + 30 * SECOND;
        set.delete(set.pod(2));
        set.expectWhole();
        set.scale(0);
        set.pass(20 * SECOND);
        set.resize(3);
        assertThat(set.ids()).isEqualTo(ids);
    }

    @Test
    void podsThatCouldNotLeaveAreAskedBack() {
        set.resize(3);
        set.kill(set.pod(1));
        set.kill(set.pod(2));
        set.scale(1);
        expectWait(0, "Scale up to 3");
        set.resize(3);
        set.resize(1);
    }

    @Test
    void aLeaverKeepsVotingWhileAPodThatStaysIsDown() {
        set.resize(3);
        set.pending.add(1);
        set.loseVolume(set.pod(1));
        set.scale(2);
        set.pass(20 * SECOND);
        assertThat(set.ready()).containsExactly(set.pod(0), set.pod(2));
        assertThat(set.script.member(set.pod(2)).health().state()).isEqualTo(new MemberState.Leaving());
        for (Host pod : set.ready()) {
            assertThat(set.script.member(pod).autopilot().count(Action.SCALE_DOWN))
                    .as("the removals tried")
                    .isZero();
        }
    }

    @Test
    void twoLostVolumesOfThreeServeNoEmptyStoreEvenAtOneReplica() {
        set.resize(3);
        set.loseVolume(set.pod(0));
        set.loseVolume(set.pod(1));
        expectWait(0, "etcd-2 has data, but no leader");
        set.scale(1);
        set.kill(set.pod(2));
        set.kill(set.pod(0));
        expectWait(0, "etcd-2 had data. Scale up to 3");
    }

    @Test
    void aRestoreHappensOnceEvenIfItsPodLosesItsVolume() {
        restoreThreeAs(3);
        set.hosts.forEach(set::kill);
        set.pending.addAll(List.of(1, 2));
        set.loseVolume(set.pod(0));
        expectWait(0, "etcd-1 does not answer");
        set.pending.clear();
        set.expectWhole();
    }

    @Test
    void aRestoreThatIsSetOnARunningClusterWaitsAndCanBeTakenBack() {
        set.resize(3);
        List<Long> ids = set.ids();
        set.restoreId = "monday";
        set.delete(set.pod(2));
        expectWait(2, "scale to 0");
        set.restoreId = "";
        set.delete(set.pod(2));
        set.expectWhole();
        assertThat(set.ids()).isEqualTo(ids);
    }

    @Test
    void theVolumesOfAnEarlierClusterAreKeptAndDoNotServe() {
        set.resize(3);
        set.abandon();
        set.loseVolume(set.pod(0));
        set.resize(1);
        set.scale(3);
        expectWait(1, "may be the right one");
        assertThat(set.ready()).containsExactly(set.pod(0));
        assertThat(set.script.member(set.pod(2)).health().state()).isEqualTo(new MemberState.Held());
    }

    @Test
    void ordinalZeroHoldsAnEarlierClusterEvenBeforeItServes() {
        set.resize(5);
        set.abandon();
        set.loseVolume(set.pod(0));
        set.loseVolume(set.pod(1));
        set.resize(2);
        set.pending.add(1);
        set.kill(set.pod(1));
        set.pass(10 * SECOND);
        set.scale(5);
        expectWait(2, "may be the right one");
    }

    @Test
    void aRestoreThatRunsAgainNeverReplacesLaterWritesEvenAtOneReplica() {
        restoreThreeAs(3);
        set.loseVolume(set.pod(0));
        set.loseVolume(set.pod(1));
        expectWait(0, "etcd-2 has data, but no leader");
        set.scale(1);
        set.hosts.forEach(set::kill);
        expectWait(0, "those writes would be lost");
    }

    @Test
    void aRestoreThatRunsAgainRemembersTheClusterThatDidNotAdmitIt() {
        restoreThreeAs(3);
        set.losesJoinRequests = true;
        set.loseVolume(set.pod(0));
        expectWait(0, "the leader does not admit it");
        set.scale(1);
        set.hosts.forEach(set::kill);
        expectWait(0, "those writes would be lost");
        set.losesJoinRequests = false;
        set.resize(3);
    }

    @Test
    void aRestoredPodThatTheOldClusterHasOvertakenDoesNotStart() {
        restoreThreeAs(3);
        set.restoreId = "tuesday";
        set.delete(set.pod(0));
        expectWait(0, "those writes would be lost");
        set.hosts.forEach(set::kill);
        expectWait(0, "those writes would be lost");
        set.restoreId = "";
        set.hosts.forEach(set::kill);
        set.expectWhole();
    }

    @Test
    void aRollbackToAnEarlierIdRestoresNothing() {
        restoreThreeAs(3);
        set.restore("tuesday");
        set.loseVolume(set.pod(0));
        set.resize(3);
        set.restoreId = "monday";
        set.hosts.forEach(set::kill);
        set.expectWhole();
    }

    @Test
    void anUnfinishedRestoreIsNoEmptyVolume() throws IOException {
        set.pod(0).disk().createDirectories(Host.DATA.resolve(DataLayout.RESTORE_WORK));
        set.scale(1);
        expectWait(0, "run: binnacle set-aside restore.part --data-dir=/d/data");

        new MemberFiles(set.pod(0).disk(), Host.DATA, null)
                .setAside(Host.DATA.resolve(DataLayout.RESTORE_WORK), Instant.EPOCH);

        set.expectWhole();
    }

    @Test
    void aLonePodThatHasTurnedOnTlsCanBeJoined() {
        set.resize(1);
        set.scheme = "https";
        set.kill(set.pod(0));
        set.resize(3);
    }

    @Test
    void anEarlierClusterStopsServingOnceItReachesOrdinalZero() {
        set.resize(3);
        set.abandon();
        set.loseVolume(set.pod(0));
        set.resize(1);
        set.script.isolate(set.pod(0), true);
        set.scale(3);
        set.maySplit = true;
        set.script.until("the earlier cluster serves", () -> set.ready().size() == 3);
        set.script.isolate(set.pod(0), false);
        expectWait(1, "may be the right one");
    }

    @Test
    void volumesFromBeforeARestoreGiveWayToAnOrdinalZeroThatStartsLater() {
        restoreThreeAs(1);
        set.restoreId = "";
        set.maySplit = true;
        set.pending.add(0);
        set.kill(set.pod(0));
        set.scale(3);
        set.pass(45 * SECOND);
        assertThat(set.ready()).containsExactly(set.pod(1), set.pod(2));
        set.pending.clear();
        set.expectWhole();
    }

    @Test
    void volumesFromBeforeARestoreAreToldByItsIdOrElseByOrdinalZero() throws IOException {
        restoreThreeAs(1);
        set.script.isolate(set.pod(0), true);
        set.scale(3);
        expectWait(1, "etcd-0 does not answer");
        set.script.isolate(set.pod(0), false);
        set.restoreId = "";
        set.kill(set.pod(1));
        set.kill(set.pod(2));
        set.expectWhole();
        assertThat(leftovers(set.pod(1))).as("the data from before").hasSize(1);
    }
}
