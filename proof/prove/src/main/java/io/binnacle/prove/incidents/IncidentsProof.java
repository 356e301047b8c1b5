package io.binnacle.prove.incidents;

import io.binnacle.prove.incidents.Incident.Trait;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Plays incidents on Binnacle with the autopilot on {@code full}, and on etcd. All but a lost quorum must end by
 * themselves on Binnacle, in time and without a lost write. Of etcd nothing is demanded.
 */
public final class IncidentsProof {
    /** etcd's plays are mostly waiting, and take little of the processors. */
    private static final int ETCD_PLAYS_AT_ONCE = 3;

    private record Run(Incident incident, ServerCommand server) {
        String title() {
            return incident.row() + ". " + incident.title();
        }

        boolean isOurs() {
            return !server.name().startsWith("etcd");
        }
    }

    private final RealEtcd tools;
    private final Path directory;
    private final Map<Run, String> lines = new ConcurrentHashMap<>();
    private final Map<Run, String> breaches = new ConcurrentHashMap<>();

    private IncidentsProof(RealEtcd tools, Path directory) {
        this.tools = tools;
        this.directory = directory;
    }

    private static List<Incident> all() {
        return Stream.of(SpaceIncidents.all(), DiskIncidents.all(), MemberIncidents.all())
                .flatMap(List::stream)
                .sorted(Comparator.<Incident>comparingInt(
                                each -> Integer.parseInt(each.row().replaceAll("\\D", "")))
                        .thenComparing(Incident::row))
                .toList();
    }

    /** The names of all rows. */
    public static List<String> rows() {
        return all().stream().map(Incident::row).toList();
    }

    /** Plays these rows on each server, prints the table and saves it, and returns what went wrong. */
    public static Optional<String> run(List<String> rows, List<ServerCommand> servers, RealEtcd tools, Path directory)
            throws IOException {
        List<Run> runs = new ArrayList<>();
        for (Incident incident : all()) {
            if (rows.contains(incident.row())) servers.forEach(server -> runs.add(new Run(incident, server)));
        }
        IncidentsProof proof = new IncidentsProof(tools, directory);
        try (ExecutorService ours = Executors.newSingleThreadExecutor();
                ExecutorService etcd = Executors.newFixedThreadPool(ETCD_PLAYS_AT_ONCE)) {
            for (Run run : runs) {
                if (!run.incident().has(Trait.ALONE)) (run.isOurs() ? ours : etcd).execute(() -> proof.play(run));
            }
        }
        runs.stream().filter(run -> run.incident().has(Trait.ALONE)).forEach(proof::play);
        StringBuilder table = new StringBuilder(Outcome.HEADER);
        StringBuilder wrong = new StringBuilder();
        for (Run run : runs) {
            String line = proof.lines.get(run);
            String breach = proof.breaches.getOrDefault(run, line == null ? "it has no outcome" : "");
            if (line != null) table.append(line).append('\n');
            if (!breach.isEmpty())
                wrong.append("\n" + run.title() + ", " + run.server().name() + ": " + breach + "\n");
        }
        System.out.print("\n" + table);
        Files.writeString(Repository.root().resolve("proof/prove/target/incidents.md"), table);
        return wrong.isEmpty() ? Optional.empty() : Optional.of(wrong.toString());
    }

    /** A play that cannot be finished refutes the proof, and the others go on. */
    private void play(Run run) {
        Path place = directory.resolve(run.incident().row() + (run.isOurs() ? "-ours" : "-etcd"));
        try {
            try (Scene scene = new Scene(run.incident(), run.server(), tools, Files.createDirectory(place))) {
                Outcome outcome = Play.of(run.incident(), scene);
                String line = outcome.line(run.title(), run.server().name());
                System.out.println(outcome.cured() ? line : line + "\n" + outcome.flaw());
                lines.put(run, line);
                if (run.isOurs()) breaches.put(run, outcome.breach(run.incident()));
            }
            Directories.delete(place);
        } catch (Exception failed) {
            breaches.put(run, "it could not be played: " + failed);
            System.out.println(run.title() + ", " + run.server().name() + ": " + breaches.get(run));
        }
    }
}
