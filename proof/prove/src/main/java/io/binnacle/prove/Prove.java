package io.binnacle.prove;

import io.binnacle.base.Check;
import io.binnacle.base.Release;
import io.binnacle.prove.incidents.IncidentsProof;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Hardware;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.twins.TwinsProof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * The command behind {@code bin/prove}. Runs a proof at its full count, resuming where an earlier run of the same
 * commit stopped. Progress is saved under {@code proof/prove/target}, so many short runs can add up to a full count. A
 * failure goes into {@code docs/proof.md} at once, and so outlives that folder.
 */
public final class Prove {
    private static final String USAGE = """
        usage: bin/prove [--ordinary-network] [NAME] [--server ours|slow|etcd|standby] [--count N] [--seed N]
                         [--part N] [--parallel N] [--keep-going] [--resume COMMIT] [--no-record] [--rows ROW,…]
                         [--processors N] [--minutes N]
          NAME is one of the proofs below; docs/proof.md says what each claims and counts. Without it, all run that
            have neither held on this commit nor an unexplained failure in that page
          "node SCENARIO…" and "mutations [--fresh SEED] NAME…" play only those, and record nothing
          --minutes N begins no further part after N minutes; the next run on the same commit continues from there
          --ordinary-network runs in a separate network namespace, with 1,500-byte packets and small buffers
          --server etcd runs the proof on real etcd 3.7, to validate the proof itself
          --server slow delays the syncs of each of our members by 0 to 60 ms, anew every second
          --server standby makes twins compare only etcd with a standby and etcd without one
          --processors N gives our members that many. Otherwise a part's seed decides, as it does the memory limit
          --rows 1,5a plays only these incidents. With it or with --server, incidents records nothing
          --rows CLONE,ROLLBACK makes twins play one script of these mishaps, and record nothing
          --part N runs about N of the count and exits; the next run on the same commit continues from there
          --parallel N runs N parts at a time; most of a swap is waiting
          --no-record neither reads nor writes that page. Without --part, --minutes or --resume, it also starts anew
          --keep-going runs the remaining parts after a failure
          --resume COMMIT skips the parts that held in the run begun on that commit; the verdict names all commits
        The proofs, with their full counts:
        """;

    private static final String PAGE = "docs/proof.md";
    private static final int EXIT_SKIPPED = 77;

    private Prove() {}

    /**
     * The command-line options. A count of 0 means each proof's default.
     *
     * @param commit the checkout's at the start, since a later one has not been built
     * @param resumed the commit that {@code --resume} names
     */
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
            String commit,
            Optional<String> resumed,
            Instant until) {
        String begunOn() {
            return resumed.orElse(commit);
        }

        int countOf(Proof proof) {
            return count == 0 ? proof.fullCount() : count;
        }

        /** The name under which the proof's progress and failures are kept. */
        String nameOf(Proof proof) {
            return proof.word() + toRepeat();
        }

        /** Whether only a choice of this proof is to be played, which is not recorded. */
        boolean playsSomeOf(Proof proof) {
            if (proof == Proof.INCIDENTS) return !rows.isEmpty() || !server.isEmpty();
            return !rows.isEmpty() && proofs.equals(List.of(Proof.TWINS));
        }

        boolean isTimeUp() {
            return Instant.now().isAfter(until);
        }

        /** Whether the run is asked to be one of several that add up. */
        boolean isSitting() {
            return part != Integer.MAX_VALUE || resumed.isPresent() || !until.equals(Instant.MAX);
        }

        /** Whether the run continues an earlier one, and a later one may continue it. */
        boolean resumes() {
            return record || isSitting();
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
            List<String> rows = List.of();
            boolean record = true;
            long seed = 1;
            int count = 0;
            int part = Integer.MAX_VALUE;
            int parallel = 1;
            OptionalInt processors = OptionalInt.empty();
            boolean keepGoing = false;
            Optional<String> resumed = Optional.empty();
            Instant until = Instant.MAX;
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
                    case "--minutes" -> until = Instant.now().plus(Duration.ofMinutes(Integer.parseInt(value(words))));
                    case "--keep-going" -> keepGoing = true;
                    case "--resume" -> resumed = Optional.of(lastChange(value(words)));
                    case "--no-record" -> record = false;
                    default -> {
                        if (proofs.size() == 1) throw usage(); // a second name would replace the first
                        proofs = List.of(Arrays.stream(Proof.values())
                                .filter(p -> p.word().equals(word))
                                .findFirst()
                                .orElseThrow(Prove::usage));
                    }
                }
            }
            boolean twins = proofs.equals(List.of(Proof.TWINS));
            List<String> known = twins ? TwinsProof.mishaps() : IncidentsProof.rows();
            if (!known.containsAll(rows) || (server.equals("standby") && !twins)) throw usage();
            return new Options(
                    proofs,
                    server,
                    rows,
                    record,
                    seed,
                    count,
                    part,
                    parallel,
                    processors,
                    keepGoing,
                    lastChange("HEAD"),
                    resumed,
                    until);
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
            case "standby" -> OurServer.onlyAsStandby();
            case "etcd" -> RealEtcd.v37().map(RealEtcd::server);
            default -> throw usage();
        };
        if (server.isEmpty() || RealEtcd.v37().isEmpty() || RealEtcd.v36().isEmpty()) {
            System.err.println("prove: cannot find the server or real etcd (run bin/prove etcd)");
            System.exit(2);
        }
        if (options.record && !options.proofs.stream().allMatch(options::playsSomeOf)) requireBuildOf(options.commit);
        boolean proved = true;
        for (Proof proof : options.proofs) {
            if (options.isTimeUp()) {
                System.out.println(proof.word() + ": left to the next run");
                continue;
            }
            if (proof.lacksRecordings()) {
                System.out.println(proof.word() + ": skipped, since its recordings are absent (run bin/prove record)");
                if (options.proofs.size() == 1) System.exit(EXIT_SKIPPED);
                continue;
            }
            proved &= options.playsSomeOf(proof)
                    ? playSome(proof, options.placed(proof, server.orElseThrow(), options.seed), options)
                    : run(proof, server.orElseThrow(), options);
        }
        System.exit(proved ? 0 : 1);
    }

    /** A run is recorded under the checkout's commit, so the programs must have been built from that. */
    private static void requireBuildOf(String commit) {
        String built = Release.running().commit();
        String changed = ToolRun.of("git", "status", "--porcelain", "-uno", "--", ":!" + PAGE)
                .stdout();
        if (changed.isBlank() && lastChange(built).equals(commit)) return;
        System.err.println(
                "prove: the programs were built from commit " + built + ", and the checkout has changed since."
                        + " Commit and run mvn -DskipTests package, or add --no-record");
        System.exit(2);
    }

    private static boolean playSome(Proof proof, ServerCommand server, Options options) throws IOException {
        RealEtcd etcd = RealEtcd.v37().orElseThrow();
        List<ServerCommand> servers = options.server.isEmpty() ? List.of(server, etcd.server()) : List.of(server);
        Path temp = Files.createTempDirectory("prove");
        try {
            Optional<String> wrong = proof == Proof.TWINS
                    ? new TwinsProof(server, etcd, temp, options.seed, options.rows).run()
                    : IncidentsProof.run(
                            options.rows.isEmpty() ? IncidentsProof.rows() : options.rows, servers, etcd, temp);
            wrong.ifPresent(text -> System.out.println("FAILED: " + text));
            return wrong.isEmpty();
        } finally {
            Directories.delete(temp);
        }
    }

    private static boolean run(Proof proof, ServerCommand server, Options options) throws IOException {
        int count = options.countOf(proof);
        String name =
                "%s-%s-%d-%d".formatted(options.nameOf(proof).replace(" ", ""), options.begunOn(), options.seed, count);
        Path folder = Files.createDirectories(Repository.root().resolve("proof/prove/target/progress"));
        // A run that keeps no failures must not count towards a row.
        if (!options.record)
            name += options.resumes()
                    ? "-unrecorded"
                    : "-" + ProcessHandle.current().pid();
        Path file = folder.resolve(name);
        boolean named = options.proofs.size() == 1;
        if (named && !options.isSitting() && new ProofProgress(file).done() == count) Files.delete(file); // a repeat
        Optional<String> open = options.record ? readFailures().against(options.nameOf(proof)) : Optional.empty();
        ProofProgress progress = new ProofProgress(file);
        long started = System.nanoTime();
        boolean held = (named || open.isEmpty()) && runParts(proof, server, options, progress, count);
        if (!options.resumes()) Files.deleteIfExists(file);
        boolean holds = held && open.isEmpty();
        System.out.printf(
                "%s on %s, %s, seeds from %d: %s, %d of %d have held%s (%d s)%n",
                proof.word(),
                server.name(),
                held ? progress.commits() : options.commit,
                options.seed,
                !holds ? "REFUTED" : progress.done() < count ? "holds so far" : "holds",
                progress.done(),
                count,
                open.map(failure -> "; unexplained: " + failure).orElse(""),
                (System.nanoTime() - started) / 1_000_000_000);
        return holds;
    }

    private static OpenFailures readFailures() throws IOException {
        return new OpenFailures(Files.readString(Repository.root().resolve(PAGE)));
    }

    /** Prints a part's failure, and keeps it in the page. */
    private static synchronized void fail(Proof proof, ProofProgress.Part part, String wrong, Options options) {
        long seed = options.seed + part.from();
        System.out.println("FAILED --seed " + seed + ": " + wrong);
        System.out.println("reproduce: bin/prove %s --seed %d --count %d --no-record%s"
                .formatted(proof.word(), seed, part.count(), options.toRepeat()));
        if (!options.record) return;
        try {
            OpenFailures failures = readFailures();
            failures.add(options.nameOf(proof), seed, options.commit, wrong);
            Files.writeString(Repository.root().resolve(PAGE), failures.page());
        } catch (IOException unwritten) {
            throw new UncheckedIOException(unwritten);
        }
    }

    /** Runs the missing parts, starting the next as soon as one ends. Returns whether all of them held. */
    private static boolean runParts(
            Proof proof, ServerCommand server, Options options, ProofProgress progress, int count) throws IOException {
        int wanted = Math.min(count - progress.done(), options.part);
        Deque<ProofProgress.Part> parts =
                progress.missing(wanted, Math.min(proof.chunk(), Math.ceilDiv(wanted, options.parallel)));
        Path temp = Files.createTempDirectory("prove");
        boolean held = true;
        try (ExecutorService threads = Executors.newFixedThreadPool(options.parallel)) {
            CompletionService<Optional<String>> verdicts = new ExecutorCompletionService<>(threads);
            IdentityHashMap<Future<?>, ProofProgress.Part> running = new IdentityHashMap<>();
            while (!running.isEmpty() || !parts.isEmpty()) {
                while (running.size() < options.parallel && !parts.isEmpty()) {
                    ProofProgress.Part part = parts.pop();
                    long seed = options.seed + part.from();
                    ServerCommand placed = options.placed(proof, server, seed);
                    Consumer<String> failed = wrong -> fail(proof, part, wrong, options);
                    running.put(verdicts.submit(() -> proof.run(placed, temp, seed, part.count(), failed)), part);
                }
                Future<Optional<String>> ended = verdicts.take();
                ProofProgress.Part part = Check.present(running.remove(ended));
                if (ended.get().isEmpty()) {
                    progress.add(part, options.commit);
                    System.out.println(proof.word() + " on " + server.name() + ": " + progress.done() + " of " + count);
                } else {
                    held = false;
                    if (!options.keepGoing) parts.clear();
                }
                if (options.isTimeUp()) parts.clear();
            }
            return held;
        } catch (ExecutionException e) {
            throw new IOException("cannot record a failure", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Directories.delete(temp);
        }
    }

    /** The newest commit up to this one that changes more than the page, so that failures can be committed midway. */
    private static String lastChange(String name) {
        ToolRun git = ToolRun.of("git", "rev-list", "-1", "--abbrev-commit", "--abbrev=12", name, "--", ":!" + PAGE);
        if (git.exit() != 0) throw new IllegalArgumentException("git finds no commit " + name + ": " + git.output());
        return git.output().strip();
    }

    private static String value(Deque<String> words) {
        if (words.isEmpty()) throw usage();
        return words.pop();
    }

    private static IllegalArgumentException usage() {
        System.err.print(USAGE);
        for (Proof proof : Proof.values()) System.err.printf("  %-12s %7d%n", proof.word(), proof.fullCount());
        System.exit(2);
        return new IllegalArgumentException("unreachable: the process has ended");
    }
}
