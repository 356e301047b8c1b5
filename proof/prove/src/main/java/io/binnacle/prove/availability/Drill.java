package io.binnacle.prove.availability;

import io.binnacle.base.Check;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.HistoryClients;
import io.binnacle.prove.cluster.SteadyWriters;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The skeleton of the proofs that disturb a cluster under load. Not thread-safe.
 *
 * <ol>
 *   <li>Clients begin to record a history through every member.
 *   <li>A script starts writers, stops, kills, cuts off or replaces members, and notes each step.
 *   <li>The script ends with its checks: no acknowledged write is lost, and the history is linearizable.
 *   <li>The cluster is closed. A failure is reported with the steps that led to it and the members' logs.
 * </ol>
 */
final class Drill {
    private static final Duration RESUME_MAX = Duration.ofSeconds(30);
    private static final int LOST_SHOWN_MAX = 10;

    /** It ends the drill early by throwing an {@link IllegalStateException}. */
    interface Script {
        void play(Drill drill) throws StartFailure, IOException;
    }

    /**
     * The writers of a drill.
     *
     * @param tryMax how long a put may take before it goes to the next member
     * @param putsBetween how many puts must succeed between two steps, within {@code progressMax}
     */
    record Writers(int count, Duration tryMax, int putsBetween, Duration progressMax) {}

    final Cluster cluster;
    final HistoryClients recorders;
    private final List<String> steps = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private @Nullable SteadyWriters writers;
    private @Nullable Writers load;

    private Drill(Cluster cluster, HistoryClients recorders) {
        this.cluster = cluster;
        this.recorders = recorders;
    }

    /** Plays a script, prints its steps and closes the cluster. Returns a description of the failure, or empty. */
    static Optional<String> run(Cluster cluster, HistoryClients recorders, Script script)
            throws StartFailure, IOException {
        Drill drill = new Drill(cluster, recorders);
        try (cluster;
                recorders) {
            try {
                script.play(drill);
            } catch (IllegalStateException failed) {
                drill.fail(String.valueOf(failed.getMessage()));
            } finally {
                if (drill.writers != null) drill.writers.close();
            }
            if (!drill.steps.isEmpty()) System.out.println(drill.steps);
            if (drill.failures.isEmpty()) return Optional.empty();
            return Optional.of(String.join("\n", drill.failures) + "\nafter " + drill.steps + cluster.logs());
        }
    }

    /** The same, with writers that start before the script does. */
    static Optional<String> run(Cluster cluster, Writers load, Script script) throws StartFailure, IOException {
        return run(cluster, new HistoryClients(cluster.addresses(), load.tryMax()), drill -> {
            drill.startWriters(load);
            script.play(drill);
        });
    }

    /** Replaces the writers with new ones. */
    void startWriters(Writers next) {
        if (writers != null) writers.close();
        load = next;
        writers = new SteadyWriters(cluster.addresses(), next.count(), next.tryMax());
    }

    SteadyWriters writers() {
        return Check.present(writers);
    }

    void note(String step) {
        steps.add(step);
    }

    /** Records a failure, and lets the script go on. */
    void fail(String why) {
        failures.add(why);
    }

    void awaitPuts() {
        writers()
                .awaitMore(
                        Check.present(load).putsBetween(), Check.present(load).progressMax());
    }

    void awaitPutsAfter(String step) {
        note(step);
        awaitPuts();
    }

    /** Returns the time from now to the first acknowledgement of a put that starts later. */
    Duration timeOutage(String cause) {
        writers().mark();
        Waiting.until("writes after: " + cause, RESUME_MAX, () -> writers().resumedAfter() != null);
        Duration outage = Check.present(writers().resumedAfter());
        note(cause + ", writes after " + outage.toMillis() + " ms");
        return outage;
    }

    /** Stops all clients, and checks the hashes, the writes and the history. */
    void finish() {
        writers().stop();
        recorders.stop();
        cluster.awaitLeader();
        cluster.awaitEqualHashes();
        checkWrites(List.of());
        checkHistory();
    }

    /** Every running member must have each put of the stopped writers, who got no final errors other than these. */
    void checkWrites(List<String> tolerated) {
        for (int member : cluster.running()) {
            List<String> lost = writers().lost(cluster.client(member));
            lost.stream().limit(LOST_SHOWN_MAX).forEach(key -> fail("lost on m" + member + ": " + key));
        }
        for (String error : writers().wrongErrors()) {
            if (!tolerated.contains(error)) fail("error seen: " + error);
        }
        note(writers().acknowledged() + " puts acknowledged, " + writers().retries() + " tried again");
    }

    void checkHistory() {
        recorders.stop();
        note(recorders.recorded() + " requests through all members");
        recorders.wrong(cluster).ifPresent(this::fail);
    }
}
