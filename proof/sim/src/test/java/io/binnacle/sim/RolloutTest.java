package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.sim.world.Host;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What pods do when Kubernetes replaces them while something else changes too. */
class RolloutTest {
    private final Pods set = new Pods(Seed.value());

    RolloutTest() {
        set.rolls = true;
    }

    @Test
    void aPodThatStaysOutlastsThoseThatLeave() {
        set.resize(3);
        set.script.lead(set.pod(2));
        set.startsPerPull = 1;
        set.image++;
        set.scale(1);
        set.hosts.forEach(set::delete);
        set.expectWhole();
    }

    @Test
    void aStopWaitsForAPodThatIsDown() {
        set.resize(3);
        set.pending.add(0);
        set.kill(set.pod(0));
        int lives = set.pod(2).lives();
        set.image++;
        set.pass(30 * SECOND);
        assertThat(set.pod(2).lives()).as("the starts of pod 2").isEqualTo(lives);
        set.expectService();
        set.pending.clear();
        set.expectWhole();
    }

    @Test
    void podsThatAllStopDoNotWaitForEachOther() {
        set.resize(3);
        set.pending.addAll(List.of(0, 1, 2));
        set.kill(set.pod(0));
        set.hosts.forEach(set::delete);
        set.pass(15 * SECOND);
        assertThat(set.hosts).noneMatch(Host::isUp);
    }

    @Test
    void turningOnTlsStopsAtTheFirstPod() {
        changeScheme(3, "https");
    }

    @Test
    void turningOffTlsKeepsTheQuorumEvenOfTwo() {
        set.scheme = "https";
        changeScheme(2, "http");
    }

    private void changeScheme(int replicas, String scheme) {
        set.resize(replicas);
        set.scheme = scheme;
        set.pass(60 * SECOND);
        assertThat(set.pod(replicas - 1).waitsFor()).as("the advice").contains(Remedy.CHANGE_PEER_TLS);
        set.expectService();
        set.resize(1);
        set.resize(replicas);
    }

    @Test
    void withAPasswordAndWithoutTlsAPodTakesThePlaceThatRootAdds() {
        set.resize(3);
        set.script.core.enableAuth();
        set.loseVolume(set.pod(1));
        set.pass(30 * SECOND);
        assertThat(set.pod(1).waitsFor()).contains("run as root 'etcdctl member remove");
        new PodOperator(set).finish(false);
    }

    @Test
    void aSilentLearnerGivesWayToAnotherPod() {
        set.resize(1);
        set.scale(2);
        for (int step = 0; step < 240 && set.ids().size() == 1; step++) set.pass(SECOND / 4);
        assertThat(set.ids()).hasSize(2);
        set.pending.add(1);
        set.kill(set.pod(1));
        set.scale(3);
        set.pass(60 * SECOND);
        assertThat(set.ready()).containsExactly(set.pod(0), set.pod(2));
        set.pending.clear();
        set.expectWhole();
    }

    @Test
    void copiesOfTheVolumesStayOutWhileAPodIsDown() {
        set.resize(3);
        set.copyVolumes();
        set.startsPerPull = 1;
        set.kill(set.pod(2));
        set.expectWhole();
    }

    @Test
    void aCopyOfAClusterOfOneServesAndGrows() {
        set.resize(2);
        set.resize(1);
        set.pause();
        set.namespace = "staging";
        set.resize(3);
    }
}
