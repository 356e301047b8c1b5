package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.rangeOf;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An operator saves a snapshot of a busy cluster and restores another cluster from it with etcdutl. The new cluster
 * holds exactly the saved state, and survives power cuts from its first moments on.
 */
class RestoredClusterTest {

    private static final long LEASE = 7;
    private static final long LEASE_SECONDS = 20;

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1000", "3, 0", "3, 1000", "5, 0"})
    void aRestoredClusterHoldsWhatWasSavedAndCarriesOn(int members, long bump, @TempDir Path temp) throws IOException {
        long seed = Seed.value();
        SplittableRandom random = new SplittableRandom(seed + members + bump);
        Script old = new Script(seed, 3, 30);
        long acknowledged = fill(old, random);
        Restores.saveWhileWriting(temp, old);

        Script restored =
                new Script(seed, members, 30, Bounds.WIDE, host -> Restores.restore(temp, host, members, bump, "new"));
        blackout(restored, random);
        long saved = all(restored, restored.leader(), 0).getHeader().getRevision() - bump;
        assertThat(saved).isGreaterThanOrEqualTo(acknowledged);
        for (Host host : restored.hosts) {
            assertThat(all(restored, host, 0).getKvsList())
                    .isEqualTo(all(old, old.leader(), saved).getKvsList());
            assertThat(restored.member(host).membership().members()).hasSize(members);
            assertThat(restored.member(host).clusterId())
                    .isNotEqualTo(old.member(old.leader()).clusterId());
        }
        assertThat(restored.put(restored.leader(), "next", "v")).isEqualTo(saved + bump + 1);
        carryOn(restored, random);
    }

    @Test
    void hostsThatAreRestoredInTurnWithTheOldTokenWaitForEachOther(@TempDir Path temp) throws IOException {
        Script script = savedAndSpoilt(temp);

        for (Host host : script.hosts) {
            restoreInPlace(temp, script, host);
            script.run(10 * SECOND);
            if (host.number() > 1) continue;
            assertThat(script.member(host).health().waitsFor()).contains("Restore that member too");
        }

        script.converged();
        assertThat(script.get(script.leader(), "accident").getCount()).isZero();
    }

    @Test
    void anOldMemberWithALaterTermNeitherStopsNorUndoesARestore(@TempDir Path temp) throws IOException {
        Script script = savedAndSpoilt(temp);
        Host old = script.hosts.getLast();
        script.hosts.forEach(host -> host.kill(false));
        for (Host host : script.hosts.subList(0, 2)) restoreInPlace(temp, script, host);
        script.put(script.leader(), "since", "v");

        script.puts(script.leader(), "longer than the old log", 100);
        script.start(old);
        script.run(20 * SECOND);
        Host restarted = script.leader();
        restarted.kill(true);
        script.start(restarted);
        script.run(20 * SECOND);

        assertThat(script.deaths).isEmpty();
        assertThat(script.member(old).health().waitsFor()).contains("this member still has the data from before");
        restoreInPlace(temp, script, old);
        script.converged();
        assertThat(script.get(old, "since").getCount()).isOne();
        assertThat(script.get(old, "accident").getCount()).isZero();
    }

    @Test
    void aRollbackLongAfterARestoreIsNotTakenForAnother(@TempDir Path temp) throws IOException {
        Script script = savedAndSpoilt(temp);
        for (Host host : script.hosts) restoreInPlace(temp, script, host);
        script.converged();
        Host victim = script.follower();
        SimDisk image = victim.image();
        script.puts(script.leader(), "since", 5);
        script.run(5 * SECOND);
        script.hosts.forEach(host -> host.kill(false));
        victim.replaceDisk(image);

        script.hosts.forEach(script::start);

        script.converged();
        assertThat(script.get(victim, "since").getKvs(0).getVersion()).isEqualTo(5);
    }

    /** A cluster in mode full that has gone through some terms and writes since its snapshot. */
    private static Script savedAndSpoilt(Path temp) throws IOException {
        Script script = new AutopilotCluster(3).script;
        Restores.saveWhileWriting(temp, script);
        script.hosts.forEach(script::lead);
        script.puts(script.leader(), "accident", 40);
        script.run(5 * SECOND);
        script.forkHistory();
        return script;
    }

    private static void restoreInPlace(Path temp, Script script, Host host) throws IOException {
        host.kill(false);
        host.replaceDisk();
        host.raisesAlarms(false); // as by default: etcd's checks would stop all writes on an old member's hash
        Restores.restore(temp, host, script.hosts.size(), 0, script.token);
        script.start(host);
    }

    private static long fill(Script script, SplittableRandom random) {
        script.api.grant(script.leader(), LEASE, LEASE_SECONDS);
        long revision = script.put(script.leader(), "leased", "v", LEASE);
        for (int left = 20 + random.nextInt(80); left > 0; left--) {
            revision = script.put(script.leader(), "k" + random.nextInt(30), "x".repeat(random.nextInt(5_000)));
            if (random.nextInt(25) == 0) script.compact(script.leader(), revision);
        }
        return revision;
    }

    private static void carryOn(Script script, SplittableRandom random) {
        if (script.hosts.size() > 1) script.follower().kill(true);
        script.puts(script.leader(), "later", 80);
        blackout(script, random);
        script.run((LEASE_SECONDS + 5) * SECOND);
        script.converged();
        assertThat(WholeState.difference(script.hosts)).isNull();
        for (Host host : script.hosts) {
            assertThat(script.get(host, "later").getKvs(0).getVersion()).isEqualTo(80);
            assertThat(script.get(host, "leased").getKvsList()).isEmpty();
            WholeState.judge(host);
        }
    }

    private static void blackout(Script script, SplittableRandom random) {
        script.run(random.nextLong(SECOND / 5));
        script.hosts.forEach(host -> host.kill(true));
        script.hosts.forEach(script::start);
        script.awaitReady();
    }

    private static RangeResponse all(Script script, Host host, long revision) {
        return script.api.range(host, rangeOf("a", "z").setRevision(revision));
    }
}
