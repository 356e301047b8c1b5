package io.binnacle.prove.incidents;

import io.binnacle.prove.incidents.Incident.Trait;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Runs incidents on Binnacle with the autopilot on {@code full}, and on etcd. On Binnacle, all but a lost quorum must
 * end by themselves, in time and without a lost write. etcd is only measured.
 */
public final class IncidentsProof {
    /** The runs on etcd mostly wait, so several can share the processors. */
    private static final int ETCD_PLAYS_AT_ONCE = 3;

    private record Run(Incident incident, ServerCommand server) {
        String title() {
            return incident.heading() + ", " + server.name();
        }

        boolean isOurs() {
            return !server.isEtcd();
        }
    }

    private final RealEtcd tools;
    private final Path directory;
    private final Map<Run, IncidentCost> costs = new ConcurrentHashMap<>();
    private final Map<Run, String> violations = new ConcurrentHashMap<>();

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

    public static List<String> rows() {
        return all().stream().map(Incident::row).toList();
    }

    /** Plays these rows on each server, prints the table and saves it, and returns what went wrong. */
    public static Optional<String> run(List<String> rows, List<ServerCommand> servers, RealEtcd tools, Path directory)
            throws IOException {
        List<Incident> chosen =
                all().stream().filter(each -> rows.contains(each.row())).toList();
        List<Run> runs = chosen.stream()
                .flatMap(incident -> servers.stream().map(server -> new Run(incident, server)))
                .toList();
        IncidentsProof proof = new IncidentsProof(tools, directory);
        try (ExecutorService ours = Executors.newSingleThreadExecutor();
                ExecutorService etcd = Executors.newFixedThreadPool(ETCD_PLAYS_AT_ONCE)) {
            for (Run run : runs) {
                if (!run.incident().has(Trait.ALONE)) (run.isOurs() ? ours : etcd).execute(() -> proof.play(run));
            }
        }
        runs.stream().filter(run -> run.incident().has(Trait.ALONE)).forEach(proof::play);
        String table = proof.table(chosen, servers);
        System.out.print("\n" + table);
        Files.writeString(Repository.root().resolve("proof/prove/target/incidents.md"), table);
        StringBuilder wrong = new StringBuilder();
        for (Run run : runs) {
            String violation =
                    proof.violations.getOrDefault(run, proof.costs.containsKey(run) ? "" : "it has no outcome");
            if (!violation.isEmpty()) wrong.append("\n" + run.title() + ": " + violation + "\n");
        }
        return wrong.isEmpty() ? Optional.empty() : Optional.of(wrong.toString());
    }

    /** The table in the form of {@code docs/proof.md}. It lacks the incidents that a server could not finish. */
    private String table(List<Incident> incidents, List<ServerCommand> servers) {
        StringBuilder table = new StringBuilder(IncidentCost.HEADER);
        for (Incident incident : incidents) {
            List<IncidentCost> byServer = servers.stream()
                    .map(server -> costs.get(new Run(incident, server)))
                    .filter(Objects::nonNull)
                    .toList();
            if (byServer.size() == servers.size()) table.append(IncidentCost.line(incident.heading(), byServer) + "\n");
        }
        return table.toString();
    }

    /** A run that cannot be finished fails the proof, but the other runs continue. */
    private void play(Run run) {
        Path place = directory.resolve(run.incident().row() + (run.isOurs() ? "-ours" : "-etcd"));
        try {
            try (Scene scene = new Scene(run.incident(), run.server(), tools, Files.createDirectory(place))) {
                IncidentCost outcome = IncidentRun.of(run.incident(), scene);
                String line = IncidentCost.line(run.title(), List.of(outcome));
                System.out.println(outcome.cured() ? line : line + "\n" + outcome.problem());
                costs.put(run, outcome);
                if (run.isOurs()) violations.put(run, outcome.violation(run.incident()));
            }
            Directories.delete(place);
        } catch (Exception failed) {
            violations.put(run, "it could not be played: " + failed);
            System.out.println(run.title() + ": " + violations.get(run));
        }
    }
}
