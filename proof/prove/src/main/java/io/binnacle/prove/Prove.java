package io.binnacle.prove;

import io.binnacle.prove.process.Directories;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The command behind {@code bin/prove}. Runs a proof at its full count, resuming where an earlier run of the same
 * commit stopped, and records the date, commit, seeds and verdict in the table in {@code docs/proof.md}. Progress is
 * saved in a file under {@code proof/prove/target}, so many short runs can add up to a full count.
 */
public final class Prove {
    private static final String USAGE = """
        usage: bin/prove [--ordinary-network] [NAME] [--server ours|etcd] [--count N] [--seed N] [--part N] [--parallel N] [--no-record]
          NAME: transcripts, ctl, tools, golden, damage, kill (300 kills), defrag (100 kills), swap (200 histories), fuzz
                (1000000 requests), frames (1000000 frames), sim (10000 seeds), soak (60 minutes), mutations,
                leader (100 dead leaders), mixed (8 clusters with real etcd), rolling (4 swaps of all members),
                partition (10 rounds of cut networks), rotation (100 new certificates), extremes (1000000 requests); without it, all
          --ordinary-network runs all in a network of its own, with packets of 1,500 bytes and small buffers
          --server etcd runs the proof on real etcd 3.7, which proves the proof
          --part N does about N of the count and ends; the next run of the same commit goes on from there
          --parallel N does that many parts at a time; most of a swap is waiting
        """;

    private Prove() {}

    /** The command-line options. A count of 0 means each proof's default. */
    private record Options(
            List<Proof> proofs, boolean real, boolean record, long seed, int count, int part, int parallel) {
        static Options parse(Deque<String> words) {
            List<Proof> proofs = List.of(Proof.values());
            boolean real = false;
            boolean record = true;
            long seed = 1;
            int count = 0;
            int part = Integer.MAX_VALUE;
            int parallel = 1;
            while (!words.isEmpty()) {
                String word = words.pop();
                switch (word) {
                    case "--server" -> real = value(words).equals("etcd");
                    case "--count" -> count = Integer.parseInt(value(words));
                    case "--seed" -> seed = Long.parseLong(value(words));
                    case "--part" -> part = Integer.parseInt(value(words));
                    case "--parallel" -> parallel = Integer.parseInt(value(words));
                    case "--no-record" -> record = false;
                    default ->
                        proofs = List.of(Arrays.stream(Proof.values())
                                .filter(p -> p.word().equals(word))
                                .findFirst()
                                .orElseThrow(Prove::usage));
                }
            }
            return new Options(proofs, real, record, seed, count, part, parallel);
        }
    }

    /**
     * Exits with 0 if the proof passed or no part of it failed, 1 if it failed, and 2 on a usage error or a missing
     * prerequisite.
     */
    public static void main(String[] args) throws IOException {
        Options options = Options.parse(new ArrayDeque<>(Arrays.asList(args)));
        Optional<ServerCommand> server = options.real ? RealEtcd.v37().map(RealEtcd::server) : OurServer.find();
        if (server.isEmpty() || RealEtcd.v37().isEmpty() || RealEtcd.v36().isEmpty()) {
            System.err.println("prove: the server is not there, or real etcd is not (run proof/interop/build)");
            System.exit(2);
        }
        boolean proved = true;
        for (Proof proof : options.proofs) proved &= run(proof, server.orElseThrow(), options);
        System.exit(proved ? 0 : 1);
    }

    private static boolean run(Proof proof, ServerCommand server, Options options) throws IOException {
        String commit = ToolRun.of(List.of("git", "rev-parse", "--short=12", "HEAD"))
                .output()
                .strip();
        int count = options.count == 0 ? proof.fullCount() : options.count;
        String of =
                proof.word() + "-" + server.name().replace(' ', '-') + "-" + commit + "-" + options.seed + "-" + count;
        Path progress = Files.createDirectories(Repository.root().resolve("proof/prove/target/prove"))
                .resolve(of);
        int before = Files.exists(progress)
                ? Integer.parseInt(Files.readString(progress).strip())
                : 0;
        int until = (int) Math.min(count, (long) before + options.part);
        int done = before;
        long started = System.nanoTime();
        Path temp = Files.createTempDirectory("prove");
        Optional<String> wrong = Optional.empty();
        while (done < until && wrong.isEmpty()) {
            int each = Math.min(proof.chunk(), Math.ceilDiv(until - done, options.parallel));
            for (Optional<String> verdict : together(proof, server, temp, options, done, until, each)) {
                if (verdict.isPresent()) {
                    wrong = verdict;
                    break;
                }
                done = Math.min(until, done + each);
            }
            Files.writeString(progress, Integer.toString(done));
            System.out.println(proof.word() + " on " + server.name() + ": " + done + " of " + count);
        }
        Directories.delete(temp);
        String verdict = wrong.isPresent()
                ? "REFUTED after " + done
                : done == count ? "holds" : "holds so far, " + done + " of " + count;
        System.out.println(proof.word() + " on " + server.name() + ", " + commit + ", seeds from " + options.seed + ": "
                + verdict + " (" + (System.nanoTime() - started) / 1_000_000_000 + " s)"
                + wrong.map(w -> "\n" + w).orElse(""));
        boolean over = wrong.isPresent() || (done == count && before < count);
        if (options.record && over) {
            String line = RunTable.line(
                    LocalDate.now(ZoneOffset.UTC).toString(),
                    proof.word(),
                    server.name(),
                    commit,
                    options.seed,
                    count,
                    verdict);
            Path page = Repository.root().resolve("docs/proof.md");
            Files.writeString(page, RunTable.with(Files.readString(page), line));
        }
        return wrong.isEmpty();
    }

    /**
     * Runs the next chunks of size {@code each}, at most {@code parallel} at a time, and returns their verdicts in seed
     * order.
     */
    private static List<Optional<String>> together(
            Proof proof, ServerCommand server, Path temp, Options options, int done, int until, int each)
            throws IOException {
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            List<Future<Optional<String>>> parts = new ArrayList<>();
            for (int from = done; from < until && parts.size() < options.parallel; from += each) {
                long seed = options.seed + from;
                int count = Math.min(each, until - from);
                parts.add(threads.submit(() -> proof.run(server, temp, seed, count)));
            }
            List<Optional<String>> verdicts = new ArrayList<>();
            for (Future<Optional<String>> part : parts) verdicts.add(part.get());
            return verdicts;
        } catch (ExecutionException e) {
            throw new IOException("a part of " + proof.word() + " from " + (options.seed + done), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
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
