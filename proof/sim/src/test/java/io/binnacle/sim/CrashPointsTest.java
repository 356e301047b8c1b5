package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * A process dies at each disk operation of a critical sequence in turn, its successor carries on, and then the power
 * fails.
 */
class CrashPointsTest {

    private static final int PUTS_MAX = 40;
    private static final String VALUE = "x".repeat(8_000);

    @Test
    void writesToASegmentThatTheLastProcessBeganSurvive() throws IOException {
        int crashes = 0;
        for (int seed = 0; seed < 24; seed++) {
            Script script = new Script(seed, 1, 10_000);
            Host host = script.leader();
            dieAfterRename(host, "/wal/", seed % 2);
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
    void aMemberThatDiesWhileItTakesASnapshotStartsAgain() throws IOException {
        for (int operation = 0; operation < 20; operation++) {
            Script script = new Script(operation, 3, 10);
            Host host = script.follower();
            host.kill(false);
            script.puts(script.leader(), "k", PUTS_MAX);
            dieAfterRename(host, "/snap/tmp", operation);
            script.start(host);
            script.until("it dies", () -> host.life() == null);
            carryOn(script, host);
        }
    }

    private static void dieAfterRename(Host host, String from, int operations) {
        int[] left = {-1};
        host.disk().faults(operation -> {
            if (!operation.kind().mutates()) return null;
            if (left[0] >= 0) return left[0]-- == 0 ? new DiskFault.PowerLoss() : null;
            if (operation.kind() == DiskOperation.Kind.RENAME
                    && operation.path().toString().contains(from)) {
                left[0] = operations;
            }
            return null;
        });
    }

    private static void carryOn(Script script, Host host) {
        host.disk().faults(_ -> null);
        restart(script, host);
        script.put(host, "acknowledged", "v");
        host.kill(true);
        restart(script, host);
        assertThat(script.get(host, "acknowledged").getKvsList())
                .as("the acknowledged write")
                .hasSize(1);
        script.converged();
    }

    private static void restart(Script script, Host host) {
        script.start(host);
        assertThat(script.deaths).as("failed starts").isEmpty();
        script.awaitReady();
    }
}
