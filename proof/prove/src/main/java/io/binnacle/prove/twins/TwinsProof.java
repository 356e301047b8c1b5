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

/** One script, on both sites at the same time, so that both meet the same load on the machine. */
public record TwinsProof(ServerCommand server, RealEtcd etcd, Path directory, long seed) {

    /** Prints the script and how far etcd came. Returns how the server broke the law, or empty. */
    public Optional<String> run() {
        List<Observation> ours;
        List<Observation> theirs;
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            var twin = CompletableFuture.supplyAsync(() -> play(etcd.server(), "etcd"), thread);
            ours = play(server, "server");
            theirs = twin.join();
        }
        System.out.println(
                "seed " + seed + " " + script() + ": " + server.name() + " " + end(ours) + "; etcd " + end(theirs));
        if (!theirs.getFirst().isGood()) return Optional.of("etcd did not even start: " + theirs.getFirst());
        return IntStream.range(0, ours.size())
                .mapToObj(at -> ours.get(at).breach(theirs.stream().skip(at).findFirst()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static String end(List<Observation> observations) {
        Observation last = observations.getLast();
        return last.isGood()
                ? "served to the end"
                : "stopped at " + last.toString().lines().findFirst().orElseThrow();
    }

    /** Consecutive seeds begin with each mishap in turn. One or two more follow at random. */
    private List<Mishap> script() {
        Mishap[] all = Mishap.values();
        SplittableRandom random = new SplittableRandom(seed);
        List<Mishap> script = new ArrayList<>(List.of(all[Math.floorMod(seed, all.length)]));
        random.ints(random.nextInt(4) == 0 ? 2 : 1, 0, all.length).forEach(at -> script.add(all[at]));
        return script;
    }

    private List<Observation> play(ServerCommand command, String folder) {
        SplittableRandom random = new SplittableRandom(~seed);
        try (Site site = new Site(command, etcd, directory.resolve(folder))) {
            try {
                site.found(random.nextInt(4) == 0 ? 1 : 3);
                for (Mishap mishap : script()) mishap.play(site, random);
            } catch (Site.Failed recorded) {
                return site.observations;
            }
            return site.observations;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
