package io.binnacle.prove;

import io.binnacle.prove.incidents.IncidentsProof;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Hardware;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The command behind {@code bin/prove}. Runs a proof at its full count, resuming where an earlier run of the same
 * commit stopped, and records the date, commit, seeds and verdict in the table in {@code docs/proof.md}. Progress
 * is saved in a file under {@code proof/prove/target}, so many short runs can add up to a full count.
 */
public final class Prove {
    private static final String USAGE = """
        usage: bin/prove [--ordinary-network] [NAME] [--server ours|slow|etcd] [--count N] [--seed N] [--part N]
                         [--parallel N] [--keep-going] [--resume COMMIT] [--no-record] [--rows ROW,…]
                         [--processors N]
          NAME: transcripts, ctl, tools, golden, damage, kill (300 kills), defrag (100 kills), swap (200 histories),
                fuzz (1000000 requests), frames (1000000 frames), sim (10000 seeds), soak (60 minutes), mutations,
                packages (15 parts: a release, then each package on a clean host and over etcd),
                leader (100 dead leaders), mixed (300 migrations from real etcd), peers (8 clusters with real etcd),
                rolling (4 swaps of all members), partition (10 rounds of cut networks),
                kubernetes (seeds 1 to 5: stacked, move, external, figures, watch progress),
                node [SCENARIO…] (kubeadm and the Helm chart under a real kubelet; with names it records nothing),
                rotation (100 new certificates), extremes (1000000 requests), backup (1000 restored revisions),
                incidents (20 of them on both servers), twins (200 scripts of mishaps beside etcd); without it, all
          --ordinary-network runs in a separate network namespace, with 1,500-byte packets and small buffers
          --server etcd runs the proof on real etcd 3.7, to validate the proof itself
          --server slow delays the syncs of each of our members by 0 to 60 ms, anew every second
          --processors N gives our members that many. Otherwise a part's seed decides, as it does the memory limit
          --rows 1,5a plays only these incidents. With it or with --server, incidents records nothing
          --part N runs about N of the count and exits; the next run on the same commit continues from there
          --parallel N runs N parts at a time; most of a swap is waiting
          --no-record leaves docs/proof.md alone. Without --part or --resume, it also starts from the beginning
          --keep-going runs the remaining parts after a failure
          --resume COMMIT skips the parts that held in the run begun on that commit; the record names all commits
        """;

    private static final int EXIT_SKIPPED = 77;

    private Prove() {}

    /** The command-line options. A count of 0 means each proof's default. */
    private record Options(
            List<Proof> proofs,
            String server,
            List<String> rows,
            boolean record,
            long seed,
            int count,
            int part,
            int parallel,
            OptionalInt processors,
            boolean keepGoing,
            String begunOn) {
        /** Whether the run continues an earlier one, and a later one may continue it. */
        boolean resumes() {
            return record || part != Integer.MAX_VALUE || !begunOn.equals("HEAD");
        }

        /** The server on the hardware of the part with this seed. */
        ServerCommand placed(Proof proof, ServerCommand command, long partSeed) {
            if (command.isEtcd() || !proof.startsOurLauncher()) return command;
            Hardware drawn = Hardware.drawn(partSeed);
            Hardware hardware = new Hardware(
                    processors.orElse(drawn.processors()), Math.max(drawn.memoryMiB(), proof.memoryMiBMin()));
            System.out.println("seed " + partSeed + ": " + hardware);
            return hardware.runs(command);
        }

        /** The options that a part needs to run again in the same way. */
        String toRepeat() {
            return (server.isEmpty() ? "" : " --server " + server)
                    + (processors.isEmpty() ? "" : " --processors " + processors.getAsInt());
        }

        static Options parse(Deque<String> words) {
            List<Proof> proofs = List.of(Proof.values());
            String server = "";
            List<String> rows = IncidentsProof.rows();
            boolean record = true;
            long seed = 1;
            int count = 0;
            int part = Integer.MAX_VALUE;
            int parallel = 1;
            OptionalInt processors = OptionalInt.empty();
            boolean keepGoing = false;
            String begunOn = "HEAD";
            while (!words.isEmpty()) {
                String word = words.pop();
                switch (word) {
                    case "--server" -> server = value(words);
                    case "--rows" -> rows = List.of(value(words).split(",", -1));
                    case "--count" -> count = Integer.parseInt(value(words));
                    case "--seed" -> seed = Long.parseLong(value(words));
                    case "--part" -> part = Integer.parseInt(value(words));
                    case "--parallel" -> parallel = Integer.parseInt(value(words));
                    case "--processors" -> processors = OptionalInt.of(Integer.parseInt(value(words)));
                    case "--keep-going" -> keepGoing = true;
                    case "--resume" -> begunOn = value(words);
                    case "--no-record" -> record = false;
                    default ->
                        proofs = List.of(Arrays.stream(Proof.values())
                                .filter(p -> p.word().equals(word))
                                .findFirst()
                                .orElseThrow(Prove::usage));
                }
            }
            if (!IncidentsProof.rows().containsAll(rows)) throw usage();
            return new Options(
                    proofs, server, rows, record, seed, count, part, parallel, processors, keepGoing, begunOn);
        }
    }

    /**
     * Exits with 0 if the proof passed or no part of it failed, 1 if it failed, 2 on a usage error or a missing
     * program, and 77 if the only proof that was asked for lacks the recorded data.
     */
    public static void main(String[] args) throws IOException {
        Options options = Options.parse(new ArrayDeque<>(Arrays.asList(args)));
        Optional<ServerCommand> server = switch (options.server) {
            case "", "ours" -> OurServer.find();
            case "slow" -> Optional.of(OurServer.onSlowDisks());
            case "etcd" -> RealEtcd.v37().map(RealEtcd::server);
            default -> throw usage();
        };
        if (server.isEmpty() || RealEtcd.v37().isEmpty() || RealEtcd.v36().isEmpty()) {
            System.err.println("prove: cannot find the server or real etcd (run proof/interop/build)");
            System.exit(2);
        }
        boolean proved = true;
        for (Proof proof : options.proofs) {
            if (proof.needsRecordings() && Repository.shared().isEmpty()) {
                System.out.println(proof.word() + ": skipped, since the folder of recorded data is absent");
                if (options.proofs.size() == 1) System.exit(EXIT_SKIPPED);
                continue;
            }
            boolean chosen = !options.server.isEmpty() || !options.rows.equals(IncidentsProof.rows());
            proved &= (proof == Proof.INCIDENTS && chosen)
                    ? playSome(options.placed(proof, server.orElseThrow(), options.seed), options)
                    : run(proof, server.orElseThrow(), options);
        }
        System.exit(proved ? 0 : 1);
    }

    private static boolean playSome(ServerCommand server, Options options) throws IOException {
        RealEtcd etcd = RealEtcd.v37().orElseThrow();
        List<ServerCommand> servers = options.server.isEmpty() ? List.of(server, etcd.server()) : List.of(server);
        Path temp = Files.createTempDirectory("prove");
        try {
            Optional<String> wrong = IncidentsProof.run(options.rows, servers, etcd, temp);
            wrong.ifPresent(text -> System.out.println("FAILED: " + text));
            return wrong.isEmpty();
        } finally {
            Directories.delete(temp);
        }
    }

    private static boolean run(Proof proof, ServerCommand server, Options options) throws IOException {
        String commit = commit("HEAD");
        int count = options.count == 0 ? proof.fullCount() : options.count;
        String name = "%s-%s-%s-%d-%d"
                .formatted(proof.word(), server.name().replace(' ', '-'), commit(options.begunOn), options.seed, count);
        Path folder = Files.createDirectories(Repository.root().resolve("proof/prove/target/prove"));
        Path file = folder.resolve(
                options.resumes() ? name : name + "-" + ProcessHandle.current().pid());
        ProofProgress progress = new ProofProgress(file);
        int before = progress.done();
        long started = System.nanoTime();
        boolean held = runParts(proof, server, options, progress, count, commit);
        if (!options.resumes()) Files.deleteIfExists(file);
        int done = progress.done();
        String verdict =
                !held ? "REFUTED after " + done : done == count ? "holds" : "holds so far, " + done + " of " + count;
        String commits = held ? progress.commits() : commit;
        System.out.println(proof.word() + " on " + server.name() + ", " + commits + ", seeds from " + options.seed
                + ": " + verdict + " (" + (System.nanoTime() - started) / 1_000_000_000 + " s)");
        boolean over = !held || (done == count && before < count);
        if (options.record && over) {
            String line = RunTable.line(
                    LocalDate.now(ZoneOffset.UTC).toString(),
                    proof.word(),
                    server.name(),
                    commits,
                    options.seed,
                    count,
                    verdict);
            Path page = Repository.root().resolve("docs/proof.md");
            Files.writeString(page, RunTable.with(Files.readString(page), line));
        }
        return held;
    }

    private record Verdict(ProofProgress.Part part, Optional<String> wrong) {}

    /** Runs the missing parts, starting the next as soon as one ends. Returns whether all of them held. */
    private static boolean runParts(
            Proof proof, ServerCommand server, Options options, ProofProgress progress, int count, String commit)
            throws IOException {
        int wanted = Math.min(count - progress.done(), options.part);
        Deque<ProofProgress.Part> parts =
                progress.missing(wanted, Math.min(proof.chunk(), Math.ceilDiv(wanted, options.parallel)));
        Path temp = Files.createTempDirectory("prove");
        boolean held = true;
        try (ExecutorService threads = Executors.newFixedThreadPool(options.parallel)) {
            CompletionService<Verdict> verdicts = new ExecutorCompletionService<>(threads);
            for (int running = 0; running > 0 || !parts.isEmpty(); running--) {
                for (; running < options.parallel && !parts.isEmpty(); running++) {
                    ProofProgress.Part part = parts.pop();
                    long seed = options.seed + part.from();
                    ServerCommand placed = options.placed(proof, server, seed);
                    var _ = verdicts.submit(() -> new Verdict(part, proof.run(placed, temp, seed, part.count())));
                }
                Verdict verdict = verdicts.take().get();
                if (verdict.wrong.isEmpty()) {
                    progress.add(verdict.part, commit);
                    System.out.println(proof.word() + " on " + server.name() + ": " + progress.done() + " of " + count);
                } else {
                    held = false;
                    long seed = options.seed + verdict.part.from();
                    System.out.println("FAILED --seed " + seed + ": " + verdict.wrong.orElseThrow());
                    System.out.println("reproduce: bin/prove %s --seed %d --count %d --no-record%s"
                            .formatted(proof.word(), seed, verdict.part.count(), options.toRepeat()));
                    if (!options.keepGoing) parts.clear();
                }
            }
            return held;
        } catch (ExecutionException e) {
            throw new IOException("a part of " + proof.word() + " threw", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Directories.delete(temp);
        }
    }

    private static String commit(String name) {
        return ToolRun.of("git", "rev-parse", "--short=12", name).output().strip();
    }

    private static String value(Deque<String> words) {
        if (words.isEmpty()) throw usage();
        return words.pop();
    }

    private static IllegalArgumentException usage() {
        System.err.print(USAGE);
        System.exit(2);
        return new IllegalArgumentException("unreachable: the process has ended");
    }
}
