package io.binnacle.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program that runs to its end within a time. */
public final class Tool {

    /**
     * What a run took.
     *
     * @param nanos from the start to the end of the process
     * @param peakBytes the most anonymous memory that it had
     */
    public record Cost(long nanos, long peakBytes) {}

    private Tool() {}

    /**
     * Runs it and answers its output, both kinds.
     *
     * @throws IOException if it fails, or takes longer; the message holds the output's end
     */
    public static String run(List<String> command, long secondsMax) throws IOException, InterruptedException {
        Path output = Files.createTempFile("bench-tool", ".txt");
        try {
            await(command, start(command, output), output, secondsMax);
            return Files.readString(output);
        } finally {
            Files.delete(output);
        }
    }

    /**
     * Runs it and answers what that took.
     *
     * @throws IOException as {@link #run} does
     */
    public static Cost measure(List<String> command, long secondsMax) throws IOException, InterruptedException {
        Path output = Files.createTempFile("bench-tool", ".txt");
        try {
            long startNanos = System.nanoTime();
            Process process = start(command, output);
            try (MemoryWatch memory = new MemoryWatch(process.pid())) {
                await(command, process, output, secondsMax);
                return new Cost(System.nanoTime() - startNanos, memory.peakBytes());
            }
        } finally {
            Files.delete(output);
        }
    }

    private static Process start(List<String> command, Path output) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private static void await(List<String> command, Process process, Path output, long secondsMax)
            throws IOException, InterruptedException {
        boolean ended = process.waitFor(secondsMax, TimeUnit.SECONDS);
        if (!ended) process.destroyForcibly().waitFor();
        if (ended && process.exitValue() == 0) return;
        String text = Files.readString(output);
        throw new IOException((ended ? "exit " + process.exitValue() : "no end after " + secondsMax + " s") + " of "
                + String.join(" ", command) + "\n" + text.substring(Math.max(0, text.length() - 2000)));
    }
}
