package io.binnacle.prove.flips;

import io.binnacle.io.DataLayout;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * Flips one bit in the directory of a member of a new cluster, and compares its answers with those from before. The
 * seed's lowest bits choose a sole member or one of three, a running or a stopped one, and whether clients log in. A
 * running member is asked both before and after a restart. Not thread-safe; single use.
 */
public final class FlipProof {
    /** Longer than a member trusts its check of a mapped page; see docs/formats/database.md. */
    private static final Duration CHECK_EXPIRED = Duration.ofMillis(300);
    /** How long a member that neither exits nor serves is asked. A repair on a busy machine can take half of it. */
    private static final Duration RECOVERY_MAX = Duration.ofSeconds(60);

    private static final Duration BETWEEN = Duration.ofMillis(250);
    private static final int DEADLINE_EXCEEDED = 4;
    private static final int SHOWN_MAX = 400;
    private static final Pattern COMPLAINT = Pattern.compile("\"level\":\"(error|fatal|panic)\"|^panic: |^fatal error");

    private final Node member;
    private final Questions questions;
    private final Map<String, CallResult<?>> right = new HashMap<>();
    private Optional<String> wrong = Optional.empty();
    private boolean timedOut;
    private boolean serves;

    private FlipProof(Node member, Questions questions) {
        this.member = member;
        this.questions = questions;
        questions
                .all()
                .forEach((name, question) -> right.put(
                        name,
                        Waiting.answer(name, RECOVERY_MAX, BETWEEN, question, answer -> !Questions.isError(answer))));
        Path database = MemberDamage.database(member.dataDir());
        Waiting.untilText(Questions.LAST, RECOVERY_MAX, () -> MemberDamage.contents(database));
    }

    /** Plays one flip and prints its outcome. Returns that if it is a failure. */
    public static Optional<String> run(ServerCommand server, Path directory, long seed)
            throws IOException, StartFailure {
        int size = (seed & 1) == 0 ? 1 : 3;
        boolean running = (seed & 2) == 0;
        Random random = new Random(new SplittableRandom(seed).nextLong()); // near seeds would begin alike
        try (Cluster cluster = Cluster.found(directory, size, server, "--snapshot-count=30", "--bcrypt-cost=4")) {
            Node member = cluster.node(random.nextInt(size));
            try (EtcdClient client = member.connect(Questions.CALL_MAX)) {
                FlipProof proof = new FlipProof(member, new Questions(client, (seed & 4) == 0, random));
                Flip flip = running ? proof.flipRunning(random) : proof.flipStopped(random);
                boolean refused = running && !proof.answersAll();
                if (proof.wrong.isEmpty()) proof.restart(server, client);
                Outcome outcome = proof.outcome();
                String line = "seed %d, %s, %s, %s: %s%s"
                        .formatted(
                                seed,
                                size == 1 ? "alone" : "one of three",
                                running ? "running" : "stopped",
                                flip,
                                refused ? "errors, then " : "",
                                outcome);
                System.out.println(line);
                return outcome.holds ? Optional.empty() : Optional.of(line + member.log());
            }
        }
    }

    private record Outcome(boolean holds, String text) {
        @Override
        public String toString() {
            return text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
        }
    }

    private Flip flipStopped(Random random) throws IOException {
        member.kill();
        return Flip.strike(member.dataDir(), random);
    }

    /** The write changes the page cache, so the member sees what a cold cache would read from a damaged disk. */
    private Flip flipRunning(Random random) throws IOException {
        member.process().pause();
        Waiting.until("the member is paused", RECOVERY_MAX, member.process()::isPaused);
        Flip flip = Flip.strike(member.dataDir(), random);
        Waiting.pause(CHECK_EXPIRED);
        member.process().resume();
        return flip;
    }

    /** Asks from the first moment on, until the member has answered everything, has exited, or has had its time. */
    private void restart(ServerCommand server, EtcdClient client) {
        member.launch(server);
        Instant end = Instant.now().plus(RECOVERY_MAX);
        while (!serves
                && wrong.isEmpty()
                && member.process().exit() == null
                && Instant.now().isBefore(end)) {
            client.reconnect();
            Waiting.pause(BETWEEN);
            serves = answersAll();
        }
    }

    /** Compares every answer, and returns whether there was no error. A call that times out ends the round. */
    private boolean answersAll() {
        boolean all = true;
        for (var question : questions.all().entrySet()) {
            CallResult<?> answer = question.getValue().get();
            timedOut = answer instanceof CallResult.Failed<?> failed && failed.code() == DEADLINE_EXCEEDED;
            if (timedOut) return false;
            CallResult<?> expected = right.get(question.getKey());
            if (Questions.isError(answer)) {
                all = false;
            } else if (wrong.isEmpty() && !answer.equals(expected)) {
                wrong = Optional.of(question.getKey() + ": " + difference(String.valueOf(expected), answer.toString()));
            }
        }
        return all;
    }

    private static String difference(String expected, String actual) {
        int first = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        return "expected " + around(expected, first) + ", got " + around(actual, first);
    }

    private static String around(String text, int at) {
        return "`"
                + text.substring(Math.max(0, at - 40), Math.min(text.length(), at + 60))
                        .replace('\n', ' ') + "`";
    }

    private Outcome outcome() {
        if (wrong.isPresent()) return new Outcome(false, "WRONG: " + wrong.get());
        if (serves) {
            CallResult<Boolean> put = questions.writesAtTheNextRevision();
            if (put.equals(new CallResult.Done<>(false))) return new Outcome(false, "WRONG: the revision of a put");
            if (put instanceof CallResult.Done<Boolean>) {
                return new Outcome(
                        true, Files.exists(member.dataDir().resolve(DataLayout.DAMAGED)) ? "repaired" : "right");
            }
            return new Outcome(false, "UNCLEAR: it serves reads, but a put " + put);
        }
        boolean exited = member.process().awaitExit(BETWEEN) != null;
        if (!exited && timedOut) return new Outcome(false, "UNCLEAR: its calls time out");
        return member.process().log().lines().stream()
                .filter(COMPLAINT.asPredicate())
                .findFirst()
                .map(line -> new Outcome(true, (exited ? "exits: " : "refuses: ") + line))
                .orElse(new Outcome(false, "UNCLEAR: it does not serve, and logs no error"));
    }
}
