package io.binnacle.prove.cluster;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Swaps three members one at a time from one implementation to the other and back, on the same data directories and
 * under continuous writes. No acknowledged write may be lost, no client may get a stale response or a non-retryable
 * error, and each step must stall writes for less than an election timeout. The cluster is downgraded before returning
 * to etcd 3.6. Not thread-safe; single use.
 */
public final class RollingProof {
    private static final int MEMBERS = 3;
    private static final int WRITERS = 4;
    private static final int PUTS_BETWEEN = 100;
    private static final Duration TRY_MAX = Duration.ofMillis(500);
    /** One election timeout: the longest a step may stall writes on an otherwise idle machine. */
    public static final Duration GAP_MAX = Duration.ofSeconds(1);

    private static final Duration PROGRESS_MAX = Duration.ofSeconds(30);

    private final ServerCommand first;
    private final ServerCommand second;
    private final Path directory;
    private final Duration gapMax;
    private final List<String> gaps = new ArrayList<>();

    /** {@code directory} must be empty; no step may stall writes for longer than {@code gapMax}. */
    public RollingProof(ServerCommand first, ServerCommand second, Path directory, Duration gapMax) {
        this.first = first;
        this.second = second;
        this.directory = directory;
        this.gapMax = gapMax;
    }

    /** Swaps the servers and swaps them back. Returns a description of the failure, or empty on success. */
    public Optional<String> run() throws StartFailure {
        try (Cluster cluster = Cluster.found(directory, Collections.nCopies(MEMBERS, first), List.of());
                SteadyWriters writers = new SteadyWriters(cluster.addresses(), WRITERS, TRY_MAX);
                Witnesses witnesses = new Witnesses(cluster.addresses(), TRY_MAX)) {
            List<String> slow = new ArrayList<>();
            for (ServerCommand next : List.of(second, first)) {
                if (next.version().startsWith("3.6.")) lower(cluster);
                for (int member = 0; member < cluster.size(); member++) {
                    progress(writers);
                    cluster.awaitLeader();
                    writers.takeLongestGap();
                    cluster.stop(member);
                    cluster.start(member, next);
                    progress(writers);
                    Duration gap = writers.takeLongestGap();
                    String step = "m" + member + " to " + next.name() + ": " + gap.toMillis() + " ms";
                    gaps.add(step);
                    if (gap.compareTo(gapMax) > 0) slow.add(step);
                }
            }
            writers.stop();
            witnesses.stop();
            cluster.awaitLeader();
            cluster.awaitEqualHashes();
            List<String> wrong = new ArrayList<>(slow);
            for (int member = 0; member < cluster.size(); member++) {
                List<String> lost = writers.lost(cluster.client(member));
                lost.stream().limit(5).forEach(key -> wrong.add("lost " + key));
            }
            wrong.addAll(writers.wrongErrors());
            witnesses.wrong(cluster).ifPresent(wrong::add);
            return wrong.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", wrong));
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static void lower(Cluster cluster) {
        for (int member = 0; member < cluster.size(); member++) {
            Downgrade.awaitStorageVersion(cluster.client(member), "3.7.0");
        }
        Downgrade.enable(cluster.client(0));
        for (int member = 0; member < cluster.size(); member++) {
            Downgrade.awaitReady(cluster.client(member), cluster.process(member).log());
        }
    }

    private static void progress(SteadyWriters writers) {
        int enough = writers.acknowledged() + PUTS_BETWEEN;
        Waiting.until(PUTS_BETWEEN + " more puts", PROGRESS_MAX, () -> writers.acknowledged() >= enough);
    }

    /** How long each step stalled writes. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }
}
