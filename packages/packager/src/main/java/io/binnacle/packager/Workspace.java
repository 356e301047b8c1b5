package io.binnacle.packager;

import io.binnacle.base.FileFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** The checkout, a scratch directory, and the host's commands. */
record Workspace(Path root, Path scratch) {
    private static final long COMMAND_MINUTES_MAX = 60;

    /** Creates a scratch directory that lasts until this process ends. */
    static Workspace open(Path root) throws IOException {
        Workspace workspace = new Workspace(root, Files.createTempDirectory("binnacle-packages"));
        Runtime.getRuntime().addShutdownHook(new Thread(workspace::clear));
        return workspace;
    }

    private void clear() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
        try {
            PathUtils.deleteDirectory(scratch);
        } catch (IOException failed) {
            System.err.println("binnacle: cannot remove " + scratch + ": " + FileFault.reason(failed));
        }
    }

    /** A scratch path at which nothing exists yet. */
    Path newPath() throws IOException {
        return Files.createTempDirectory(scratch, "").resolve("made");
    }

    static void require(String command, String advice) throws PackagingFailure {
        if (Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .noneMatch(directory -> Files.isExecutable(Path.of(directory, command)))) {
            throw new PackagingFailure(command + " is not on PATH: " + advice);
        }
    }

    /** Runs a command in the checkout and returns its output. Its errors and progress go to the user. */
    String run(List<String> command) throws IOException {
        return run(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
    }

    /** Whether a command runs in the checkout and ends with 0. It shows nothing. */
    boolean succeeds(List<String> command) {
        try {
            run(new ProcessBuilder(command).redirectErrorStream(true));
            return true;
        } catch (IOException failed) {
            return false;
        }
    }

    /** Returns both outputs of a command, which none of the user's variables can influence. */
    String ask(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        return run(builder);
    }

    private String run(ProcessBuilder builder) throws IOException {
        Path output = newPath();
        String shown = String.join(" ", builder.command());
        Process process =
                builder.directory(root.toFile()).redirectOutput(output.toFile()).start();
        process.getOutputStream().close();
        try {
            if (!process.waitFor(COMMAND_MINUTES_MAX, TimeUnit.MINUTES)) {
                throw new IOException(shown + " did not end within " + COMMAND_MINUTES_MAX + " minutes");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + shown, interrupted);
        }
        String text = Files.readString(output);
        if (process.exitValue() != 0) {
            throw new IOException((shown + " ended with " + process.exitValue() + "\n" + text).strip());
        }
        return text;
    }
}
