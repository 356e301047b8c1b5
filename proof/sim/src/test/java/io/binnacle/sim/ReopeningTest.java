package io.binnacle.sim;

import static io.binnacle.sim.DamagedCluster.isReplaced;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Seed;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repair opens a member again without the steps of its first start, and builds no index that does not fit. */
class ReopeningTest {
    private static final String BESIDE_ITS_OWN = "beside its own index";
    private static final String ON_A_STAND_IN = "on a stand-in";

    @Test
    void aForcedMemberRepairsItselfAndKeepsThePeersThatItHasGained() throws Exception {
        DamagedCluster cluster = new DamagedCluster(Seed.value(), 1, 10_000);
        Script script = cluster.script;
        Host forced = script.host(1);
        forced.stop();
        script.force(forced);
        script.awaitReady();
        for (int added = 0; added < 2; added++) {
            Host peer = script.grow(false);
            peer.raisesAlarms(false);
            script.core.restart(peer, new AutopilotSettings(Mode.SELF, SECOND));
        }
        script.run(20 * SECOND); // all have agreed
        cluster.flipValues(forced, 0);

        script.until("it has another database", () -> isReplaced(forced) && script.isReady(forced));

        assertThat(script.members(forced)).as("the members after a reopening").hasSize(3);
        cluster.awaitRepair(forced);
    }

    @Test
    void aForcedMemberThatMeetsDamageBeforeItHasCaughtUpEndsInsteadOfOpeningUnforced() throws Exception {
        Script script = new DamagedCluster(Seed.value(), 3, 10_000).script;
        Host forced = script.follower();
        for (Host host : script.running()) host.kill(false);
        script.force(forced);

        script.member(forced).applying().onApply(() -> {
            throw new StoreDamage.BadRecord(new IllegalStateException("a damaged record"));
        });
        script.run(SECOND);

        assertThat(script.deaths).as("the members that have ended").containsOnlyKeys(forced);
    }

    @ParameterizedTest
    @CsvSource({"2.5," + BESIDE_ITS_OWN, "1.5," + ON_A_STAND_IN})
    void aMemberDownloadsOnAStandInOnlyIfItHasNoRoomForTwoIndexes(double indexes, String how) throws Exception {
        DamagedCluster cluster = new DamagedCluster(Seed.value(), 3, 10_000);
        Host victim = withRoom(cluster.script, indexes);
        cluster.flipValues(victim, 0);

        assertThat(repair(cluster, victim)).as("the downloads").containsExactly(how);
    }

    @Test
    void aFetchedIndexThatOutgrowsTheRoomIsBuiltOnAStandIn() throws Exception {
        DamagedCluster cluster = new DamagedCluster(Seed.value(), 3, 10_000);
        Script script = cluster.script;
        Host victim = withRoom(script, 2.5);
        cluster.fence(victim);
        script.core.stall(victim, "apply", 20 * SECOND); // so its own index stays small
        script.put(script.leader(), "q".repeat(60_000), "");
        script.run(SECOND); // a fetch that began before that has failed

        assertThat(repair(cluster, victim)).as("the downloads").containsExactly(BESIDE_ITS_OWN, ON_A_STAND_IN);
    }

    @Test
    void aMemberWhoseLogNamesNoPeersStillGetsItsStandIn() throws Exception {
        DamagedCluster cluster = new DamagedCluster(Seed.value(), 3, 5);
        cluster.script.keepLog(10_000, 5000, 1 << 20); // after its restart, no snapshot makes up for the file
        Host victim = withRoom(cluster.script, 1.5);
        Path snapshots = Path.of("/d/data/member/snap");
        for (String name : victim.disk().list(snapshots)) {
            if (name.endsWith(".snap")) victim.disk().delete(snapshots.resolve(name));
        }
        cluster.flipValues(victim, 0);

        assertThat(repair(cluster, victim)).as("the downloads").containsExactly(ON_A_STAND_IN);
    }

    /** Restarts a follower with a limit of so many times its index. */
    private static Host withRoom(Script script, double indexes) throws Exception {
        script.put(script.leader(), "p".repeat(20_000), ""); // beside this, a stand-in's empty index is negligible
        script.run(10 * SECOND); // all have agreed
        Host host = script.follower();
        long bytes = (long) (indexes * script.published(host).kv().index().heapBytes());
        host.bounds = Bounds.of(1 << 20, 1 << 30, bytes);
        host.stop();
        script.start(host);
        script.awaitReady();
        return host;
    }

    /** Waits for the repair, and returns how the member ran while it downloaded. */
    private static Set<String> repair(DamagedCluster cluster, Host victim) {
        Set<String> downloads = new LinkedHashSet<>();
        victim.disk().faults(operation -> {
            Life life = victim.life();
            if (life != null && operation.path().equals(DamagedCluster.FETCHED))
                downloads.add(life.member().health().standsIn() ? ON_A_STAND_IN : BESIDE_ITS_OWN);
            return null;
        });
        cluster.awaitRepair(victim);
        return downloads;
    }
}
