package io.binnacle.prove;

import io.binnacle.prove.availability.MixedProof;
import io.binnacle.prove.availability.PartitionProof;
import io.binnacle.prove.availability.RestartProofs;
import io.binnacle.prove.backup.BackupProof;
import io.binnacle.prove.cases.ToolCases;
import io.binnacle.prove.cluster.Namespaces;
import io.binnacle.prove.ctl.CtlScenario;
import io.binnacle.prove.extremes.ExtremesProof;
import io.binnacle.prove.flips.FlipProof;
import io.binnacle.prove.frames.FramesProof;
import io.binnacle.prove.fuzz.FuzzProof;
import io.binnacle.prove.golden.DamageCase;
import io.binnacle.prove.golden.GoldenCheck;
import io.binnacle.prove.golden.GoldenDirectory;
import io.binnacle.prove.golden.Undamaged;
import io.binnacle.prove.incidents.IncidentsProof;
import io.binnacle.prove.kill.DefragKillProof;
import io.binnacle.prove.kill.KillProof;
import io.binnacle.prove.kubernetes.KubernetesProof;
import io.binnacle.prove.move.MoveProof;
import io.binnacle.prove.packages.PackagesProof;
import io.binnacle.prove.pressure.PressureProof;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.rotation.RotationProof;
import io.binnacle.prove.swap.SwapProof;
import io.binnacle.prove.transcript.Replayer;
import io.binnacle.prove.transcript.Report;
import io.binnacle.prove.transcript.Scenario;
import io.binnacle.prove.transcript.Selection;
import io.binnacle.prove.twins.TwinsProof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The proofs, each with its full count and the size of the chunk that runs between progress updates. All full counts
 * together must fit in six hours on two cores.
 */
public enum Proof {
    NODE(1, 1), // first, because it is the only chunk of over an hour, and must not begin late in a sitting
    TRANSCRIPTS(1, 1),
    CTL(1, 1),
    TOOLS(1, 1),
    GOLDEN(1, 1),
    DAMAGE(1, 1),
    FLIPS(100, 1),
    KILL(200, 10),
    DEFRAG(50, 5),
    SWAP(40, 1),
    FUZZ(200_000, 20_000),
    EXTREMES(40_000, 10_000),
    FRAMES(1_000_000, 100_000),
    SIM(5_000, 5_000), // one process, since only a run of this length demands every situation
    SOAK(10, 10),
    MUTATIONS(1, 1),
    PACKAGES(PackagesProof.PARTS, 1),
    LEADER(100, 10),
    MIXED(60, 1),
    PEERS(8, 1),
    ROLLING(4, 1),
    PARTITION(10, 1),
    KUBERNETES(KubernetesProof.SCENARIOS, 1),
    INCIDENTS(1, 1),
    TWINS(40, 1),
    PRESSURE(100, 1),
    ROTATION(100, 100),
    BACKUP(500, 100);

    private static final int DIFFERENCES_SHOWN_MAX = 20;
    private static final int PARTITIONED = 3;
    /** More seeds than the simulator can get through in a chunk of a soak run. */
    private static final long SEEDS_PER_SOAK_MINUTE = 1_000_000;

    private final int fullCount;
    private final int chunk;

    Proof(int fullCount, int chunk) {
        this.fullCount = fullCount;
        this.chunk = chunk;
    }

    int fullCount() {
        return fullCount;
    }

    int chunk() {
        return chunk;
    }

    /** Whether {@code bin/record} has yet to make what this proof compares with. */
    boolean lacksRecordings() {
        if (this == TRANSCRIPTS) return Repository.findRecorded("golden/api").isEmpty();
        if (this == TOOLS) return Repository.findRecorded(ToolCases.RECORDED).isEmpty();
        return (this == GOLDEN || this == DAMAGE)
                && Repository.findRecorded("golden/etcd").isEmpty();
    }

    /**
     * False for the simulator, for the proofs of packages, which run as a user gets them, and for {@code pressure},
     * which draws its own machine.
     */
    boolean startsOurLauncher() {
        return !EnumSet.of(SIM, SOAK, MUTATIONS, PACKAGES, KUBERNETES, NODE, PRESSURE)
                .contains(this);
    }

    /** The transcripts compare where a watch's history is split into responses, which a small heap does sooner. */
    int memoryMiBMin() {
        return this == TRANSCRIPTS ? 2048 : 0;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Runs one chunk. Returns a description of its first failure, or empty on success. */
    public Optional<String> run(ServerCommand server, Path temp, long seed, int count) {
        return run(server, temp, seed, count, _ -> {});
    }

    /** The same, and tells {@code failed} of each failure once, as soon as it is known. */
    Optional<String> run(ServerCommand server, Path temp, long seed, int count, Consumer<String> failed) {
        return judge(tell -> play(server, temp, seed, count, tell), failed);
    }

    interface Chunk {
        /** Returns the failure that has ended the chunk. Failures that do not end it go to {@code failed}. */
        Optional<String> play(Consumer<String> failed) throws IOException;
    }

    /** A chunk has failed if it tells of a failure, returns one, or throws. */
    static Optional<String> judge(Chunk chunk, Consumer<String> failed) {
        List<String> failures = new CopyOnWriteArrayList<>();
        Consumer<String> tell = wrong -> {
            failures.add(wrong);
            failed.accept(wrong);
        };
        try {
            chunk.play(tell).ifPresent(tell);
        } catch (IOException | RuntimeException | Error thrown) {
            thrown.printStackTrace(System.out);
            tell.accept("it threw " + thrown);
        }
        return failures.stream().findFirst();
    }

    private Optional<String> play(ServerCommand server, Path temp, long seed, int count, Consumer<String> failed)
            throws IOException {
        RealEtcd newer = RealEtcd.v37().orElseThrow();
        Path directory = Files.createDirectory(temp.resolve(word() + seed));
        try {
            return switch (this) {
                case TRANSCRIPTS -> transcripts(server, directory, _ -> true);
                case CTL -> ctl(newer, server, directory);
                case TOOLS -> tools(newer, server);
                case TWINS -> new TwinsProof(server, newer, directory, seed, List.of()).run();
                case PRESSURE -> new PressureProof(server, newer.server(), directory, seed).run();
                case GOLDEN -> golden(newer, server, directory);
                case DAMAGE -> damage(newer, server, directory);
                case FLIPS -> FlipProof.run(server, directory, seed);
                case KILL -> new KillProof(server, directory, seed).run(count);
                case DEFRAG -> new DefragKillProof(server, newer, directory, seed).run(count);
                case SWAP ->
                    new SwapProof(server, newer, RealEtcd.v36().orElseThrow(), directory, seed)
                            .run(seed % 2 == 0, seed % 4 < 2);
                case EXTREMES -> new ExtremesProof(server, newer.server(), directory, seed).run(count);
                case FRAMES -> new FramesProof(server, directory, seed).run(count);
                case SIM ->
                    CommandProof.run("bin/sim --quiet --keep-going --from " + seed + " --count " + count, failed);
                case SOAK ->
                    CommandProof.run(
                            "bin/sim --quiet --soak " + count + " --from " + seed * SEEDS_PER_SOAK_MINUTE, failed);
                case MUTATIONS ->
                    CommandProof.run("proof/sim/mutations/run --fresh " + seed * SEEDS_PER_SOAK_MINUTE, failed);
                case PACKAGES -> PackagesProof.run(directory, seed);
                case LEADER -> RestartProofs.leaderKills(server, directory, count);
                case MIXED -> mixed(server, seed, directory);
                case PEERS -> peers(server, seed, directory);
                case ROLLING -> rolling(server, seed, directory);
                case PARTITION -> partitions(newer, server, directory);
                case KUBERNETES -> KubernetesProof.run(server, seed);
                case NODE -> CommandProof.run("proof/node/run --seed " + seed, failed);
                case INCIDENTS ->
                    IncidentsProof.run(IncidentsProof.rows(), List.of(server, newer.server()), newer, directory);
                case ROTATION -> new RotationProof(server, directory).run(count);
                case BACKUP -> BackupProof.run(server, newer.server(), directory, seed, count);
                case FUZZ -> new FuzzProof(newer.server(), server, directory, seed).run(count);
            };
        } catch (StartFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } finally {
            Directories.delete(directory);
        }
    }

    private static Optional<String> mixed(ServerCommand server, long seed, Path directory) throws StartFailure {
        MoveProof proof = new MoveProof(server, directory, seed);
        Optional<String> wrong = proof.run();
        if (wrong.isEmpty()) System.out.println(proof.summary());
        return wrong;
    }

    /** Mixes one or two Binnacle members with real etcd 3.6 or 3.7, chosen by the seed. */
    private static Optional<String> peers(ServerCommand server, long seed, Path directory)
            throws StartFailure, IOException {
        ServerCommand other =
                (seed % 2 == 0 ? RealEtcd.v37() : RealEtcd.v36()).orElseThrow().server();
        List<ServerCommand> members = List.of(server, seed / 2 % 2 == 0 ? server : other, other);
        return MixedProof.run(members, directory, seed, List.of());
    }

    private static Optional<String> rolling(ServerCommand server, long seed, Path directory)
            throws StartFailure, IOException {
        RealEtcd first = (seed % 2 == 0 ? RealEtcd.v37() : RealEtcd.v36()).orElseThrow();
        return RestartProofs.rolling(first.server(), server, directory, RestartProofs.GAP_MAX);
    }

    private static Optional<String> partitions(RealEtcd newer, ServerCommand server, Path directory)
            throws StartFailure, IOException {
        try (Namespaces network = Namespaces.create(PARTITIONED)
                .orElseThrow(() -> new IllegalStateException("network namespaces are not available"))) {
            return PartitionProof.run(server, newer, network, directory);
        }
    }

    /** Replays the chosen scenarios: all recorded steps on real etcd, and the promised ones on another server. */
    public static Optional<String> transcripts(ServerCommand server, Path directory, Predicate<String> chosen)
            throws IOException, StartFailure {
        Selection promised =
                Selection.read(Repository.root().resolve("proof/prove/src/test/resources/transcripts.txt"));
        Path recorded = Repository.recorded("golden/api");
        StringBuilder wrong = new StringBuilder();
        for (String name : server.isEtcd() ? Scenario.names(recorded) : promised.scenarios()) {
            if (!chosen.test(name)) continue;
            IntPredicate wanted = server.isEtcd() ? _ -> true : promised.steps(name);
            Path own = Files.createDirectory(directory.resolve(name));
            Report report = Replayer.replay(Scenario.read(recorded.resolve(name + ".jsonl")), server, own, wanted);
            Directories.delete(own);
            System.out.println(report.summary());
            wrong.append(report.detail(DIFFERENCES_SHOWN_MAX));
        }
        return text(wrong);
    }

    public static Optional<String> ctl(RealEtcd tools, ServerCommand server, Path directory)
            throws IOException, StartFailure {
        List<String> script = CtlScenario.script("scenario.txt");
        Map<String, String> expected = new CtlScenario(
                        tools, tools.server(), null, Files.createDirectory(directory.resolve("expected")))
                .run(script);
        Map<String, String> actual =
                new CtlScenario(tools, server, null, Files.createDirectory(directory.resolve("actual"))).run(script);
        StringBuilder wrong = new StringBuilder();
        expected.forEach((command, output) -> {
            if (!output.equals(actual.get(command))) {
                wrong.append(command + "\n--- etcd\n" + output + "--- " + server.name() + "\n" + actual.get(command));
            }
        });
        return text(wrong);
    }

    /**
     * Replays the recorded runs with our tools against this server and real etcd. If the server is real etcd, uses
     * etcd's own tools, which validates the replay itself.
     */
    private static Optional<String> tools(RealEtcd newer, ServerCommand server) {
        Path outputs = Repository.recorded(ToolCases.RECORDED);
        List<ToolCases> all = server.isEtcd()
                ? List.of(ToolCases.real(newer, server, outputs), ToolCases.ours(server, outputs))
                : List.of(ToolCases.oursInside(server, outputs));
        StringBuilder wrong = new StringBuilder();
        for (ToolCases cases : all) {
            cases.run(_ -> true, System.out::println)
                    .forEach((name, difference) ->
                            wrong.append(name).append(": ").append(difference).append('\n'));
        }
        return text(wrong);
    }

    private static Optional<String> golden(RealEtcd newer, ServerCommand server, Path directory) throws IOException {
        StringBuilder wrong = new StringBuilder();
        for (GoldenDirectory golden : GoldenDirectory.singleMembers(Repository.recorded("golden/etcd/data"))) {
            Path target = directory.resolve(golden.name());
            List<String> differences = GoldenCheck.differences(golden, server, newer.server(), target);
            System.out.println(golden.name() + (differences.isEmpty() ? ": equal" : ": differs"));
            if (!differences.isEmpty()) wrong.append(golden.name() + ": " + String.join("; ", differences) + "\n");
            Directories.delete(target);
        }
        return text(wrong);
    }

    private static Optional<String> damage(RealEtcd newer, ServerCommand server, Path directory) throws IOException {
        Undamaged undamaged = new Undamaged(Repository.recorded("golden/etcd/data"), newer.server(), directory);
        StringBuilder wrong = new StringBuilder();
        for (DamageCase one : DamageCase.readAll(Repository.recorded("golden/etcd/damage/server.json"))) {
            Path target = directory.resolve(one.name());
            DamageCase.Outcome outcome = one.play(Repository.recorded("golden/etcd/data"), server, target, undamaged);
            if (!one.accepts(outcome, server.isEtcd())) {
                wrong.append(one.name() + ": etcd " + one.expected() + ", got " + outcome + "\n\n");
            }
            Directories.delete(target);
        }
        return text(wrong);
    }

    private static Optional<String> text(StringBuilder wrong) {
        return wrong.isEmpty() ? Optional.empty() : Optional.of(wrong.toString());
    }
}
