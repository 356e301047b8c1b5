package io.binnacle.prove.pressure;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;

/**
 * Runs one workload on the server and on etcd at the same time, so that both meet the same load on the machine.
 *
 * <ol>
 *   <li>The seed draws the workload and its machine.
 *   <li>Both sites start and take the workload's data. Then both workloads begin.
 *   <li>The server fails if it does not stay up, gives a wrong response, loses an acknowledged write, or closes a
 *       client that has not paused.
 *   <li>From 512 MiB on, it also fails if it serves fewer of a role than etcd, closes more connections, keeps the light
 *       client waiting over a second longer, or adds to the time that a slow or distant writer's link takes.
 *   <li>Below that, it may be slower and refuse clearly, but must not fail more clients in other ways than etcd does.
 * </ol>
 */
public record PressureProof(ServerCommand server, ServerCommand etcd, Path directory, long seed) {

    /** Prints the workload and how both fared. Returns how the server failed, or empty. */
    public Optional<String> run() {
        Workload workload = Workload.drawn(seed);
        System.out.println("seed " + seed + ": " + workload);
        Phaser prepared = new Phaser(2);
        Future<Outcome> own;
        Future<Outcome> twin;
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            own = threads.submit(() -> run(workload, server, "server", prepared));
            twin = threads.submit(() -> run(workload, etcd, "etcd", prepared));
        }
        Optional<String> obstacle = obstacle(server, own).or(() -> obstacle(etcd, twin));
        if (obstacle.isPresent()) return obstacle;
        Group.rethrow(List.of(own, twin));
        Outcome ours = own.resultNow();
        Outcome theirs = twin.resultNow();
        System.out.println("  " + etcd.name() + ": " + theirs + "\n  " + server.name() + ": " + ours);
        List<String> shortfalls = ours.shortfalls(theirs, workload.hardware().memoryMiB());
        return shortfalls.isEmpty() ? Optional.empty() : Optional.of(String.join("\n  ", shortfalls) + ours.warnings());
    }

    /** Why a site did not start or take the workload's data. An unchecked exception is a fault of the proof. */
    private static Optional<String> obstacle(ServerCommand command, Future<Outcome> site) {
        boolean failed = site.state() == Future.State.FAILED && !(site.exceptionNow() instanceof RuntimeException);
        return failed ? Optional.of(command.name() + ": " + site.exceptionNow()) : Optional.empty();
    }

    private Outcome run(Workload workload, ServerCommand command, String folder, Phaser prepared)
            throws IOException, StartFailure {
        try (Site site = new Site(command, workload.hardware());
                Run run = new Run(workload, site, site.start(workload.route(), directory.resolve(folder)))) {
            run.prepare();
            prepared.arriveAndAwaitAdvance();
            return run.run();
        } finally {
            prepared.forceTermination(); // the other site must not wait for one that failed
        }
    }
}
