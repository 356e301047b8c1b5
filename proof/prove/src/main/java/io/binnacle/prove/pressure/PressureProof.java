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
 * Plays one crowd on the server and on etcd at the same time, so that both meet the same load on the machine.
 *
 * <ol>
 *   <li>The seed draws the crowd and its machine.
 *   <li>Both sites start and take the crowd's data. Then both crowds begin.
 *   <li>The server fails if it does not stay up, gives a wrong response, serves fewer of a role than etcd, closes more
 *       connections, or keeps the light client waiting over a second longer.
 * </ol>
 */
public record PressureProof(ServerCommand server, ServerCommand etcd, Path directory, long seed) {

    /** Prints the crowd and how both fared. Returns where the server did worse than etcd, or empty. */
    public Optional<String> run() {
        Crowd crowd = Crowd.drawn(seed);
        System.out.println("seed " + seed + ": " + crowd);
        Phaser prepared = new Phaser(2);
        Future<Outcome> own;
        Future<Outcome> twin;
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            own = threads.submit(() -> play(crowd, server, "server", prepared));
            twin = threads.submit(() -> play(crowd, etcd, "etcd", prepared));
        }
        Optional<String> unplayed = obstacle(server, own).or(() -> obstacle(etcd, twin));
        if (unplayed.isPresent()) return unplayed;
        Group.rethrow(List.of(own, twin));
        Outcome ours = own.resultNow();
        Outcome theirs = twin.resultNow();
        System.out.println("  " + etcd.name() + ": " + theirs + "\n  " + server.name() + ": " + ours);
        List<String> shortfalls = ours.shortfalls(theirs);
        return shortfalls.isEmpty() ? Optional.empty() : Optional.of(String.join("\n  ", shortfalls) + ours.warnings());
    }

    /** Why a site did not start or take the crowd's data. An unchecked exception is a fault of the proof. */
    private static Optional<String> obstacle(ServerCommand command, Future<Outcome> site) {
        boolean failed = site.state() == Future.State.FAILED && !(site.exceptionNow() instanceof RuntimeException);
        return failed ? Optional.of(command.name() + ": " + site.exceptionNow()) : Optional.empty();
    }

    private Outcome play(Crowd crowd, ServerCommand command, String folder, Phaser prepared)
            throws IOException, StartFailure {
        try (Site site = new Site(command, crowd.hardware());
                Performance performance =
                        new Performance(crowd, site, site.start(crowd.route(), directory.resolve(folder)))) {
            performance.prepare();
            prepared.arriveAndAwaitAdvance();
            return performance.play();
        } finally {
            prepared.forceTermination(); // the other site must not wait for one that failed
        }
    }
}
