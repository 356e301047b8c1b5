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
 * Repeatedly kills the leader of a three-member cluster under load. Writes must resume within two election timeouts,
 * measured from the kill to the first acknowledgement of a put started after it. No acknowledged write may be lost, and
 * no member may return a stale response. Not thread-safe; single use.
 */
public final class LeaderKillProof {
    private static final int MEMBERS = 3;
    private static final int WRITERS = 6;
    private static final int WARM_PUTS = 50;
    private static final Duration TRY_MAX = Duration.ofMillis(200);
    private static final Duration RESUME_MAX = Duration.ofSeconds(2); // twice etcd's default election timeout
    private static final Duration RESUME_WAIT = Duration.ofSeconds(30);

    private final ServerCommand command;
    private final Path directory;
    private final List<Duration> gaps = new ArrayList<>();

    /** {@code directory} must be empty. */
    public LeaderKillProof(ServerCommand command, Path directory) {
        this.command = command;
        this.directory = directory;
    }

    /** Performs the given number of kills. Returns a description of the failure, or empty on success. */
    public Optional<String> run(int kills) throws StartFailure {
        try (Cluster cluster = Cluster.found(directory, Collections.nCopies(MEMBERS, command), List.of());
                SteadyWriters writers = new SteadyWriters(cluster.addresses(), WRITERS, TRY_MAX);
                Witnesses witnesses = new Witnesses(cluster.addresses(), TRY_MAX)) {
            for (int round = 1; round <= kills; round++) {
                int enough = writers.acknowledged() + WARM_PUTS;
                Waiting.until(WARM_PUTS + " more puts", RESUME_WAIT, () -> writers.acknowledged() >= enough);
                int leader = cluster.awaitLeader();
                cluster.kill(leader);
                writers.mark();
                Waiting.until("writes after the leader's death", RESUME_WAIT, () -> writers.resumedAfter() != null);
                Duration gap = writers.resumedAfter();
                if (gap == null || gap.compareTo(RESUME_MAX) > 0) {
                    return Optional.of("kill " + round + ": writes resumed after " + gap + cluster.logs());
                }
                gaps.add(gap);
                cluster.start(leader, command);
            }
            writers.stop();
            witnesses.stop();
            cluster.awaitLeader();
            cluster.awaitEqualHashes();
            List<String> lost = writers.lost(cluster.client(0));
            if (!lost.isEmpty()) return Optional.of("lost: " + lost.subList(0, Math.min(10, lost.size())));
            return writers.wrongErrors().isEmpty()
                    ? witnesses.wrong(cluster)
                    : Optional.of("errors seen: " + writers.wrongErrors());
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** How long writes stalled after each kill. */
    public List<Duration> gaps() {
        return List.copyOf(gaps);
    }
}
