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
        return run(command, secondsMax, true);
    }

    /** The same for a program whose standard output is dropped. */
    public static void runUnread(List<String> command, long secondsMax) throws IOException, InterruptedException {
        run(command, secondsMax, false);
    }

    private static String run(List<String> command, long secondsMax, boolean read)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile("bench-tool", ".txt");
        try {
            Process process = read
                    ? start(command, output)
                    : new ProcessBuilder(command)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(output.toFile())
                            .start();
            boolean ended = process.waitFor(secondsMax, TimeUnit.SECONDS);
            if (!ended) process.destroyForcibly().waitFor();
            String text = Files.readString(output);
            if (ended && process.exitValue() == 0) return text;
            String what = ended ? "exit " + process.exitValue() : "timed out after " + secondsMax + " s";
            throw new IOException(what + " of " + String.join(" ", command) + "\n" + tail(text));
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

    static String tail(String output) {
        return output.substring(Math.max(0, output.length() - 2000));
    }
}
