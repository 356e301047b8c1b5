package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.putOf;
import static io.binnacle.sim.Script.SECOND;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.binnacle.base.Seed;
import io.binnacle.sim.check.AutopilotCheck;
import io.binnacle.sim.check.Timeline;
import io.binnacle.sim.client.Addresses;
import io.binnacle.sim.client.Workload;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Values that the simulator's clients read flip in a running member's file, and all that they see must be linearizable.
 * The seeds' own fault flips any one bit, which a client seldom reads before the member has found it.
 */
class RotUnderClientsTest {

    /** How each value that a client puts begins. */
    private static final Pattern VALUE = Pattern.compile("[cm]\\d+-\\d+");

    private record Everybody(Script script) implements Addresses {
        @Override
        public List<Host> hosts() {
            return script.hosts;
        }

        @Override
        public ClientLink link(int client, Host host) {
            return script.link(client, host);
        }
    }

    @Test
    void whatClientsSeeStaysLinearizable() throws IOException {
        long first = Seed.value();
        int repaired = 0;
        for (long seed = first; seed - first < Seed.count(3, 30); seed++) {
            if (run(seed)) repaired++;
        }
        assertThat(repaired).as("runs whose flips hit a page in use").isPositive();
    }

    /** Returns whether the member has repaired itself. */
    private static boolean run(long seed) throws IOException {
        Script script = new Script(seed, 3, 10_000, DamagedCluster.REPAIRING);
        script.actAs(User.ROOT); // some workloads switch logins on
        Workload workload = new Workload(script.world, new Everybody(script), true, null);
        Timeline timeline = new Timeline(script.world, workload, new AutopilotCheck(Set.of(), false), false);
        workload.start();
        script.run(10 * SECOND);

        Host victim = script.follower();
        Set<String> older = values(victim).map(MatchResult::group).collect(toSet());
        // They leave the last leaf, whose damage the next commit would find before any client.
        for (int put = 0; put < 4; put++) workload.put(putOf("!filler", "x".repeat(3_000)), _ -> {});
        script.run(SECOND);
        victim.rottenUntilNanos = Long.MAX_VALUE;
        script.damaged.add(victim);
        for (MatchResult value : values(victim).toList()) {
            if (older.contains(value.group())) victim.disk().flipBit(Host.DATABASE, value.start(), 1);
        }
        script.run(8 * SECOND);
        workload.records().stop();
        script.run(10 * SECOND); // the watchers catch up

        assertThatCode(() -> timeline.end(script.world.now(), SECOND))
                .as("seed %d", seed)
                .doesNotThrowAnyException();
        assertThat(script.deaths).as("seed %d", seed).isEmpty();
        return DamagedCluster.isReplaced(victim);
    }

    private static Stream<MatchResult> values(Host host) throws IOException {
        byte[] file = host.image().read(Host.DATABASE, Integer.MAX_VALUE).toByteArray();
        return VALUE.matcher(new String(file, StandardCharsets.ISO_8859_1)).results();
    }
}
