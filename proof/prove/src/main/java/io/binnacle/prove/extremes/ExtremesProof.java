package io.binnacle.prove.extremes;

import io.binnacle.prove.client.Facts;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends unusual requests to a member, and optionally the same ones to real etcd. Each must get a timely response that
 * is not an internal error. The member must keep running, accept the same requests and hold the same data as etcd, and
 * be able to restart on its stored data. Not thread-safe; single use.
 */
public final class ExtremesProof {
    /** Marks tokens, and without a reference also values and passwords. */
    public static final String SECRET = "TOPSECRET";

    /** Both servers start afresh after this many requests, to keep their state bounded. */
    private static final int REQUESTS_PER_MEMBER = 2_000;

    private final ServerCommand tested;
    private final @Nullable ServerCommand reference;
    private final Path directory;
    private final long seed;

    /** {@code directory} must be empty; without a reference nothing is compared. */
    public ExtremesProof(ServerCommand tested, @Nullable ServerCommand reference, Path directory, long seed) {
        this.tested = tested;
        this.reference = reference;
        this.directory = directory;
        this.seed = seed;
    }

    /** Sends the given number of requests. Returns the first failure, or empty on success. */
    public Optional<String> run(int requests) throws StartFailure {
        for (int done = 0, round = 0; done < requests; done += REQUESTS_PER_MEMBER, round++) {
            Optional<String> wrong = round(
                    directory.resolve("round" + round), seed + round, Math.min(REQUESTS_PER_MEMBER, requests - done));
            if (wrong.isPresent()) return Optional.of("seed " + seed + ", round " + round + ": " + wrong.get());
        }
        return Optional.empty();
    }

    private Optional<String> round(Path data, long roundSeed, int requests) throws StartFailure {
        List<Target> targets = new ArrayList<>();
        try {
            targets.add(new Target(tested, data.resolve("tested")));
            if (reference != null) targets.add(new Target(reference, data.resolve("reference")));
            ExtremeValues values = new ExtremeValues(new Random(roundSeed), reference == null);
            ExtremeCalls calls = new ExtremeCalls(values);
            ExtremeHttp http = new ExtremeHttp(values, calls);
            for (int number = 0; number < requests; number++) {
                Optional<String> wrong = one(targets, values, calls, http);
                if (wrong.isPresent()) {
                    return Optional.of("request " + number + ": " + wrong.get() + lastWords(targets));
                }
            }
            return end(targets);
        } catch (IllegalStateException broken) {
            return Optional.of(broken.getMessage() + lastWords(targets));
        } finally {
            for (Target target : targets) target.close();
        }
    }

    private static String lastWords(List<Target> targets) {
        return targets.stream().map(Target::lastWords).collect(Collectors.joining());
    }

    /** Sends one request and returns any problem with the responses. */
    static Optional<String> one(List<Target> targets, ExtremeValues values, ExtremeCalls calls, ExtremeHttp http) {
        Target ours = targets.getFirst();
        if (values.seldom(8)) {
            byte[] request = http.toPeers();
            return Optional.ofNullable(ours.peer(request).wrong())
                    .map(why -> why + " to the peer port: " + shown(request));
        }
        if (values.seldom(8)) {
            byte[] request = http.toClients();
            return Optional.ofNullable(ours.http(request, false).wrong()).map(why -> why + " to " + shown(request));
        }
        if (values.seldom(4)) {
            ExtremeHttp.Json request = http.json(targets.size() > 1);
            List<Target.Heard> heard = targets.stream()
                    .map(target -> target.http(request.bytes(), !request.streams()))
                    .toList();
            return compared(targets, heard, request.streams(), shown(request.bytes()));
        }
        ExtremeCalls.Request request = calls.next();
        List<Target.Heard> heard =
                targets.stream().map(target -> target.call(request)).toList();
        return compared(
                targets,
                heard,
                request.streams(),
                request.path() + " " + brief(request.shown()) + " " + request.metadata());
    }

    /**
     * For streams only the final status is checked, since the messages that arrive within a short wait depend on
     * timing.
     */
    private static Optional<String> compared(
            List<Target> targets, List<Target.Heard> heard, boolean stream, String request) {
        Target.Heard ours = heard.getFirst();
        if (ours.wrong() != null) return Optional.of(ours.wrong() + " to " + request);
        if (heard.size() > 1 && !stream && heard.get(1).taken() != ours.taken() && !isOldHash(targets, heard)) {
            return Optional.of(
                    "answered " + ours.text() + ", etcd " + heard.get(1).text() + ", to " + request);
        }
        return Optional.empty();
    }

    /** Whether a member still has a hash below its compact revision depends on its cache; see docs/compat.md. */
    private static boolean isOldHash(List<Target> targets, List<Target.Heard> heard) {
        long revision =
                Math.max(heard.getFirst().hashRevision(), heard.getLast().hashRevision());
        return revision > 0
                && heard.stream().anyMatch(one -> one.text().contains("required revision has been compacted"))
                && targets.stream().allMatch(target -> target.hasCompacted(revision));
    }

    /** Compares the two servers' data, checks the one under test for leaked descriptors and restarts it. */
    private static Optional<String> end(List<Target> targets) throws StartFailure {
        Target ours = targets.getFirst();
        targets.forEach(Target::write);
        Facts before = ours.facts();
        if (targets.size() > 1) {
            List<String> differences = targets.get(1).facts().differences(before);
            if (!differences.isEmpty()) {
                return Optional.of("our data diverged from etcd's: " + brief(differences.toString()));
            }
        }
        ours.awaitDescriptorsClosed();
        ours.restart();
        List<String> lost = before.differences(ours.facts());
        return lost.isEmpty() ? Optional.empty() : Optional.of("after a restart " + brief(lost.toString()));
    }

    static String brief(String text) {
        String line = text.replaceAll("\\s+", " ");
        return line.length() < 600 ? line : line.substring(0, 600) + "… (" + line.length() + ")";
    }

    private static String shown(byte[] request) {
        return brief(new String(request, StandardCharsets.UTF_8).replace("\r\n", "⏎"));
    }
}
