package io.binnacle.prove.twins;

import io.binnacle.base.Check;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.twins.TwinObservation.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one script of mishaps on the server, on etcd, and on etcd with the server as its standby. They run at the same
 * time, so that all meet the same load on the machine.
 *
 * <ol>
 *   <li>The seed chooses the mishaps, and the hosts that they hit.
 *   <li>Each site records, at fixed points, whether it serves, how soon, and which writes it has lost.
 *   <li>The server fails if it lost a write, if an answer had the id of another cluster, or if at some point etcd
 *       served and it did not, or much later.
 *   <li>The standby fails if at some point etcd alone served and lost nothing, and etcd beside it did worse.
 * </ol>
 *
 * @param chosen the names of the mishaps to play, in place of those that the seed chooses
 */
public record TwinsProof(ServerCommand server, RealEtcd etcd, Path directory, long seed, List<String> chosen) {
    private enum Site {
        SERVER,
        ETCD,
        STANDBY
    }

    /** The names of all mishaps. */
    public static List<String> mishaps() {
        return Stream.of(Mishap.values()).map(Mishap::name).toList();
    }

    /** Prints the script and how far each site got. Returns where one did worse than etcd, or empty. */
    public Optional<String> run() {
        Map<Site, CompletableFuture<List<TwinObservation>>> played = new EnumMap<>(Site.class);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Site site : sites()) played.put(site, CompletableFuture.supplyAsync(() -> play(site), threads));
        }
        StringJoiner ends = new StringJoiner("; ", "seed " + seed + " " + script() + ": ", "");
        played.forEach((site, seen) -> ends.add(name(site) + " " + end(seen.join())));
        System.out.println(ends);
        if (played.containsKey(Site.STANDBY)) System.out.println(TwinStandby.tally());
        List<TwinObservation> theirs = Check.present(played.remove(Site.ETCD)).join();
        TwinObservation start = theirs.getFirst();
        if (!start.isGood()) return Optional.of("etcd did not even start: " + start + start.logs());
        return Violation.worst(played.entrySet().stream()
                        .flatMap(each ->
                                violations(each.getKey(), each.getValue().join(), theirs)))
                .map(Violation::text);
    }

    private List<Site> sites() {
        if (server.isEtcd()) return List.of(Site.SERVER, Site.ETCD);
        if (server.name().equals(OurServer.ONLY_AS_STANDBY)) return List.of(Site.ETCD, Site.STANDBY);
        return List.of(Site.values());
    }

    private String name(Site site) {
        return switch (site) {
            case SERVER -> server.name();
            case ETCD -> "etcd";
            case STANDBY -> "etcd with a standby";
        };
    }

    /** Beside a standby, a lost write counts only where etcd lost none, since the voters are etcd's. */
    private Stream<Violation> violations(Site site, List<TwinObservation> ours, List<TwinObservation> theirs) {
        long points = site == Site.STANDBY
                ? theirs.stream().filter(TwinObservation::isGood).count()
                : ours.size();
        return IntStream.range(0, ours.size())
                .limit(points)
                .mapToObj(at -> ours.get(at).violation(theirs.stream().skip(at).findFirst()))
                .flatMap(Optional::stream)
                .map(violation -> violation.at(name(site)));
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

    private TwinSite open(Site site, Path folder) throws IOException {
        return switch (site) {
            case SERVER -> new TwinSite(server, ServerSetup.LOOPBACK, etcd, folder);
            case ETCD -> new TwinSite(etcd.server(), ServerSetup.LOOPBACK, etcd, folder);
            case STANDBY -> new TwinSite(TwinStandby.voter(etcd), TwinStandby.VOTERS_HOST, etcd, folder);
        };
    }

    private List<TwinObservation> play(Site kind) {
        SplittableRandom random = new SplittableRandom(~seed);
        try (TwinSite site = open(kind, directory.resolve(kind.name()))) {
            if (kind == Site.STANDBY) site.provideStandby(server, seed);
            try {
                site.found(random.nextInt(4) == 0 ? 1 : 3);
                site.withStandby("the standby has joined", TwinStandby::join);
                for (Mishap mishap : script()) mishap.play(site, random);
            } catch (TwinSite.Failed recorded) {
                // it is the last observation
            }
            return site.observations;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
