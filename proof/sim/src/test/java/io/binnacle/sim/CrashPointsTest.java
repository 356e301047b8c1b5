package io.binnacle.sim;

import static io.binnacle.io.sim.DiskOperation.Kind.RENAME;
import static io.binnacle.sim.DiskFaults.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/**
 * A process dies at each disk operation of a critical sequence in turn, its successor carries on, and then the power
 * fails.
 */
class CrashPointsTest {

    private static final int PUTS_MAX = 40;
    private static final String VALUE = "x".repeat(8_000);

    @Test
    void writesToASegmentThatTheLastProcessBeganSurvive() {
        int crashes = 0;
        for (int seed = 0; seed < 24; seed++) {
            Script script = new Script(seed, 1, 10_000);
            Host host = script.leader();
            DiskFaults.failPower(host, on(RENAME, DiskFaults.LOG), 1 + seed % 2);
            for (int puts = 0; puts < PUTS_MAX && host.life() != null; puts++) {
                script.api.tryPut(host, "k", VALUE);
            }
            if (host.life() != null) continue; // it drew large segments
            crashes++;
            carryOn(script, host);
        }
        assertThat(crashes).isGreaterThan(10);
    }

    @Test
    void aMemberThatDiesWhileItTakesASnapshotStartsAgain() {
        for (int run = 0; run < 60; run++) {
            Script script = new Script(run, 3, 10);
            Host host = script.follower();
            host.kill(false);
            script.puts(script.leader(), "k", PUTS_MAX);
            DiskFaults.failPower(host, on(RENAME, "/snap/tmp"), 1 + run % 20);
            script.start(host);
            long end = script.world.now() + 60 * Script.SECOND;
            while (host.isUp() && !host.disk().isOff() && script.world.now() < end) script.world.runNext(end);
            assertThat(host.life())
                    .as("a process without power, whichever thread met the loss")
                    .isNull();
            if (run >= 20) { // the power fails before the next process has made the snapshot's record durable
                DiskFaults.failSyncs(host, DiskFaults.LOG, new DiskFault.PowerLoss());
                script.start(host);
                host.kill(true);
            }
            carryOn(script, host);
        }
    }

    private static void carryOn(Script script, Host host) {
        host.disk().faults(_ -> null);
        script.start(host);
        assertThat(script.deaths).as("failed starts").isEmpty();
        script.awaitReady();
        script.put(host, "acknowledged", "v");
        script.core.powerCycle(host);
        assertThat(script.get(host, "acknowledged").getKvsList())
                .as("the acknowledged write")
                .hasSize(1);
        script.converged();
    }
}
