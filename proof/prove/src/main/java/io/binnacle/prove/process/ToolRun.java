package io.binnacle.prove.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One finished run of a command-line tool.
 *
 * @param stdout its standard output, as UTF-8
 * @param stderr its standard error, as UTF-8
 */
public record ToolRun(List<String> command, int exit, String stdout, String stderr) {
    private static final Duration RUN_MAX = Duration.ofMinutes(5);

    public ToolRun {
        command = List.copyOf(command);
    }

    /**
     * Runs a tool with empty input and without inherited {@code ETCD} variables. A run longer than five minutes is
     * killed and treated as an error.
     */
    public static ToolRun of(String... command) {
        return of(List.of(), command);
    }

    /** The same, for a command and further arguments. */
    public static ToolRun of(List<String> command, String... arguments) {
        return of(Stream.concat(command.stream(), Stream.of(arguments)).toList(), "", Map.of());
    }

    /** Like {@link #of(String...)}, with text on standard input and additional environment variables. */
    public static ToolRun of(List<String> command, String input, Map<String, String> variables) {
        return of(command, input, variables, RUN_MAX);
    }

    /** Like {@link #of(List, String, Map)}, with another time limit. */
    public static ToolRun of(List<String> command, String input, Map<String, String> variables, Duration most) {
        try {
            Path out = Files.createTempFile("tool", ".out");
            Path err = Files.createTempFile("tool", ".err");
            Path in = Files.createTempFile("tool", ".in");
            try {
                Files.writeString(in, input);
                ProcessBuilder builder = new ProcessBuilder(command)
                        .redirectInput(in.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile());
                cleanEnvironment(builder);
                builder.environment().putAll(variables);
                Process process = builder.start();
                if (!process.waitFor(most.toSeconds(), TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new IllegalStateException("timed out after " + most.toSeconds() + " s: " + command);
                }
                return new ToolRun(command, process.exitValue(), text(out), text(err));
            } finally {
                Files.deleteIfExists(out);
                Files.deleteIfExists(err);
                Files.deleteIfExists(in);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("cannot run " + command, e);
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }

    /** Returns the standard output, or throws if the run failed. */
    public String output() {
        if (exit != 0) throw new IllegalStateException(command + " ended with " + exit + ": " + stderr + stdout);
        return stdout;
    }

    /** The line of standard error that begins with {@code Error:}; empty if there is none. */
    public String error() {
        return stderr.lines()
                .filter(line -> line.startsWith("Error:"))
                .findFirst()
                .orElse("");
    }

    static void cleanEnvironment(ProcessBuilder builder) {
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
