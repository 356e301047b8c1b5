package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.state.health.DatabaseMark;
import io.binnacle.sim.world.Host;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member stops serving for a repair only if the repair can succeed, and destroys no right value. */
class RepairConditionsTest {

    private static final long MANY_ROUNDS = 20 * Script.SECOND;

    private final DamagedCluster cluster = new DamagedCluster(Seed.value(), 3, 10_000);
    private final Script script = cluster.script;
    private final Host victim = script.follower();

    @Test
    void aDifferenceThatIsOlderThanAnyAgreementIsLeftToAPerson() throws Exception {
        takeOver();
        cluster.flipValues(victim, 0);

        script.run(MANY_ROUNDS);

        cluster.assertUntouched(script.hosts);
    }

    @Test
    void aDirectoryThatWasTakenOverIsRepairedOnceAllHaveAgreed() throws Exception {
        takeOver();
        script.run(MANY_ROUNDS);

        cluster.flipValues(victim, 0);

        cluster.awaitRepair(victim);
    }

    @Test
    void aLargeStoreThatDoesNotChangeIsScannedSeldom() {
        for (int key = 0; key < 30; key++) script.put(script.leader(), "large" + key, "y".repeat(200_000));
        script.run(MANY_ROUNDS);
        cluster.flipValues(victim, 0);

        script.run(MANY_ROUNDS);
        cluster.assertUntouched(script.hosts);

        cluster.awaitRepair(victim);
    }

    /** Restarts the victim without our own file, as on a directory that etcd has left. */
    private void takeOver() throws Exception {
        victim.stop();
        victim.disk().delete(Host.GUARD);
        script.start(victim);
    }

    @Test
    void aMemberServesOnUntilItsDiskHasRoomForAnotherDatabase() {
        victim.disk().reportUsable(1000);
        cluster.flipValues(victim, 0);
        script.run(MANY_ROUNDS);
        cluster.assertUntouched(script.hosts);

        victim.disk().reportUsable(Long.MAX_VALUE);

        cluster.awaitRepair(victim);
    }

    @Test
    void aMajorityThatHasCondemnedSoundFilesServesOnThemAgainByItself() throws Exception {
        List<Host> victims = script.others(script.leader());
        for (Host host : victims) {
            script.damaged.add(host);
            DatabaseMark.unreadable(host.disk(), script.member(host).setup()).set("a passing fault of the storage");
            host.stop();
            script.start(host);
        }
        assertThat(victims).allMatch(DamagedCluster::isFenced);

        script.until("both serve", () -> victims.stream().noneMatch(DamagedCluster::isFenced));
        victims.forEach(cluster::assertKeys);
    }
}
