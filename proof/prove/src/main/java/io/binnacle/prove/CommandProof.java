package io.binnacle.prove;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A proof that is a command of this repository, which prints its own progress and exits with 0 if it holds. */
final class CommandProof {
    /** Enough for all seeds of the simulator on a busy machine. */
    private static final Duration RUN_MAX = Duration.ofHours(12);

    /** A process that the command leaves behind may keep the output open. */
    private static final Duration LAST_OUTPUT_MAX = Duration.ofSeconds(10);

    /** How the node's proof, the simulator and the run of the mutations name what has failed. */
    private static final Pattern FAILURE =
            Pattern.compile("[\\w ]+: FAILED: .*|the run proves too little.*|missed: .*");

    /** One fault can fail every seed of the simulator. */
    private static final int FAILURES_MAX = 10;

    private CommandProof() {}

    /**
     * Returns what is wrong beyond the failures that have been told, such as a bare exit code.
     *
     * @param failed is told of each failure as soon as it is printed, on another thread. The command goes on for up to
     *     hours after one, and may be interrupted meanwhile
     */
    static Optional<String> run(String line, Consumer<String> failed) throws IOException {
        List<String> command = new ArrayList<>(List.of(line.split(" ", -1)));
        command.set(0, Repository.root().resolve(command.getFirst()).toString());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        AtomicInteger failures = new AtomicInteger();
        Runnable read = () -> process.inputReader(UTF_8).lines().forEach(printed -> {
            System.out.println(printed);
            if (FAILURE.matcher(printed).matches() && failures.incrementAndGet() <= FAILURES_MAX) {
                failed.accept(printed);
            }
        });
        CompletableFuture<Void> reading = CompletableFuture.runAsync(read, Thread::startVirtualThread)
                .whenComplete((_, thrown) -> {
                    if (thrown != null) process.destroy(); // or it would wait for ever on its full pipe
                });
        try {
            if (!process.waitFor(RUN_MAX)) return Optional.of(line + " did not end in " + RUN_MAX.toHours() + " hours");
            reading.completeOnTimeout(null, LAST_OUTPUT_MAX.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (InterruptedException interrupted) {
            throw Waiting.interrupted(interrupted);
        } finally {
            process.destroyForcibly();
        }
        int more = failures.get() - FAILURES_MAX;
        if (more > 0) return Optional.of(more + " more failures, which only the output of " + line + " names");
        if (process.exitValue() == 0 || failures.get() > 0) return Optional.empty();
        return Optional.of(line + " ended with " + process.exitValue());
    }
}
