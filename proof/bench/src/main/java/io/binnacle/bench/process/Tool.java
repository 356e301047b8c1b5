package io.binnacle.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program to completion with a timeout. */
public final class Tool {

    private Tool() {}

    /**
     * Runs the program and returns its combined standard output and error.
     *
     * @throws IOException if it fails or times out; the message contains the tail of the output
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

    static Process start(List<String> command, Path output) throws IOException {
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
        throw new IOException((ended ? "exit " + process.exitValue() : "timed out after " + secondsMax + " s") + " of "
                + String.join(" ", command) + "\n" + tail(text));
    }

    static String tail(String output) {
        return output.substring(Math.max(0, output.length() - 2000));
    }
}
