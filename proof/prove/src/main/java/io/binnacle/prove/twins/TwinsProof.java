package io.binnacle.prove.twins;

import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one script of mishaps on the server and on etcd at the same time, so that both meet the same load on the
 * machine.
 *
 * <ol>
 *   <li>The seed chooses the mishaps, and the hosts that they hit.
 *   <li>Each site records, at fixed points, whether it serves, how soon, and which writes it has lost.
 *   <li>The server fails if it lost a write, or if at some point etcd served and it did not, or much later.
 * </ol>
 *
 * @param chosen the names of the mishaps to play, in place of those that the seed chooses
 */
public record TwinsProof(ServerCommand server, RealEtcd etcd, Path directory, long seed, List<String> chosen) {

    /** The names of all mishaps. */
    public static List<String> mishaps() {
        return Stream.of(Mishap.values()).map(Mishap::name).toList();
    }

    /** Prints the script and how far etcd got. Returns where the server did worse than etcd, or empty. */
    public Optional<String> run() {
        List<TwinObservation> ours;
        List<TwinObservation> theirs;
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            var twin = CompletableFuture.supplyAsync(() -> play(etcd.server(), "etcd"), thread);
            ours = play(server, "server");
            theirs = twin.join();
        }
        System.out.println(
                "seed " + seed + " " + script() + ": " + server.name() + " " + end(ours) + "; etcd " + end(theirs));
        TwinObservation start = theirs.getFirst();
        if (!start.isGood()) return Optional.of("etcd did not even start: " + start + start.logs());
        return IntStream.range(0, ours.size())
                .mapToObj(at -> ours.get(at).violation(theirs.stream().skip(at).findFirst()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static String end(List<TwinObservation> observations) {
        TwinObservation last = observations.getLast();
        return last.isGood() ? "served to the end" : "stopped at " + last;
    }

    /** Consecutive seeds begin with each mishap in turn. One or two more follow at random. */
    private List<Mishap> script() {
        if (!chosen.isEmpty()) return chosen.stream().map(Mishap::valueOf).toList();
        Mishap[] all = Mishap.values();
        SplittableRandom random = new SplittableRandom(seed);
        List<Mishap> script = new ArrayList<>(List.of(all[Math.floorMod(seed, all.length)]));
        random.ints(random.nextInt(4) == 0 ? 2 : 1, 0, all.length).forEach(at -> script.add(all[at]));
        return List.copyOf(script);
    }

    private List<TwinObservation> play(ServerCommand command, String folder) {
        SplittableRandom random = new SplittableRandom(~seed);
        try (TwinSite site = new TwinSite(command, etcd, directory.resolve(folder))) {
            try {
                site.found(random.nextInt(4) == 0 ? 1 : 3);
                for (Mishap mishap : script()) mishap.play(site, random);
            } catch (TwinSite.Failed recorded) {
                return site.observations;
            }
            return site.observations;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
