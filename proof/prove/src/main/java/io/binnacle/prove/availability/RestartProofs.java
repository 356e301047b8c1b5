package io.binnacle.prove.availability;

import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Downgrade;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Restarts the members of a three-member cluster under load. No acknowledged write may be lost, and no client may get a
 * stale response or a non-retryable error. Each proof takes an empty directory, and returns its failure or empty.
 */
public final class RestartProofs {
    /** One election timeout: the longest that a step of {@link #rolling} may stall writes on an idle machine. */
    public static final Duration GAP_MAX = Duration.ofSeconds(1);

    private static final Duration RESUME_MAX = GAP_MAX.multipliedBy(2);
    private static final Duration PROGRESS_MAX = Duration.ofSeconds(30);

    private RestartProofs() {}

    /** Repeatedly kills the leader. Writes must resume within two election timeouts. */
    public static Optional<String> leaderKills(ServerCommand server, Path directory, int kills)
            throws StartFailure, IOException {
        Cluster cluster = Cluster.found(directory, 3, server);
        return Drill.run(cluster, new Drill.Writers(6, Duration.ofMillis(200), 50, PROGRESS_MAX), drill -> {
            for (int round = 1; round <= kills; round++) {
                drill.awaitPuts();
                int leader = cluster.awaitLeader();
                cluster.kill(leader);
                Duration outage = drill.timeOutage("kill " + round);
                if (outage.compareTo(RESUME_MAX) > 0) throw new IllegalStateException("writes resumed after " + outage);
                cluster.start(leader, server);
            }
            drill.finish();
        });
    }

    /**
     * Swaps the members one at a time from the first server to the second and back, on the same data directories. The
     * cluster is downgraded before it returns to etcd 3.6. No step may stall writes for longer than {@code gapMax}.
     */
    public static Optional<String> rolling(ServerCommand first, ServerCommand second, Path directory, Duration gapMax)
            throws StartFailure, IOException {
        Cluster cluster = Cluster.found(directory, 3, first);
        return Drill.run(cluster, new Drill.Writers(4, Duration.ofMillis(500), 100, PROGRESS_MAX), drill -> {
            for (ServerCommand next : List.of(second, first)) {
                if (next.version().startsWith("3.6.")) downgrade(cluster);
                for (int member = 0; member < cluster.size(); member++) {
                    drill.awaitPuts();
                    cluster.awaitLeader();
                    drill.writers().takeLongestGap();
                    cluster.stop(member);
                    cluster.start(member, next);
                    drill.awaitPuts();
                    Duration gap = drill.writers().takeLongestGap();
                    String step = "m" + member + " to " + next.name() + ": " + gap.toMillis() + " ms";
                    drill.note(step);
                    if (gap.compareTo(gapMax) > 0) drill.fail(step);
                }
            }
            drill.finish();
        });
    }

    private static void downgrade(Cluster cluster) {
        for (int member : cluster.running()) Downgrade.awaitStorageVersion(cluster.client(member), "3.7.0");
        Downgrade.enable(cluster.client(0));
        for (int member : cluster.running()) {
            Downgrade.awaitReady(cluster.client(member), cluster.process(member).log());
        }
    }
}
