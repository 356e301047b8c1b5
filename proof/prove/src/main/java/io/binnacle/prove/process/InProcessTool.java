package io.binnacle.prove.process;

import io.binnacle.command.Console;
import io.binnacle.command.Output;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One of this project's tools, run inside this JVM. Runs that involve signals or interactive input need a process
 * instead.
 *
 * @param entry the function that its main method calls
 */
public record InProcessTool(Entry entry) implements Tool {
    /** A tool as a function of its arguments and environment. */
    @FunctionalInterface
    public interface Entry {
        /** Runs to completion and returns the exit code. */
        int run(List<String> arguments, Console console);
    }

    /** Runs a tool on this thread, without input. Both of its streams are returned as standard output. */
    public static ToolRun run(Entry entry, Path directory, List<String> arguments) {
        return run(entry, directory, arguments, InputStream.nullInputStream());
    }

    /** The same, with input. */
    public static ToolRun run(Entry entry, Path directory, List<String> arguments, InputStream input) {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        Output output = new Output(both);
        Console console = new Console(Map.of(), directory, input, output, output, false);
        int exit = entry.run(arguments, console);
        return new ToolRun(arguments, exit, both.toString(StandardCharsets.UTF_8), "");
    }

    /** The same, for arguments that are separated by spaces. */
    public static ToolRun run(Entry entry, String line) {
        return run(entry, Path.of(""), List.of(line.split(" ", -1)));
    }

    @Override
    public RunningTool start(
            List<String> arguments,
            Map<String, String> environment,
            Path directory,
            byte[] stdin,
            boolean stdinStaysOpen) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                environment, directory, new ByteArrayInputStream(stdin), new Output(out), new Output(err), false);
        CompletableFuture<Integer> exit = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                exit.complete(entry.run(arguments, console));
            } finally {
                exit.completeExceptionally(new IllegalStateException("the tool threw"));
            }
        });
        return new Run(out, err, exit, thread);
    }

    private record Run(
            ByteArrayOutputStream out, ByteArrayOutputStream err, CompletableFuture<Integer> exit, Thread thread)
            implements RunningTool {
        @Override
        public byte[] stdout() {
            return out.toByteArray();
        }

        @Override
        public byte[] stderr() {
            return err.toByteArray();
        }

        @Override
        public void write(String text) {
            throw new IllegalStateException("an in-process run does not support interactive input");
        }

        @Override
        public void endInput() {
            throw new IllegalStateException("an in-process run does not support interactive input");
        }

        @Override
        public void signal(String name) {
            throw new IllegalStateException("an in-process run does not support signals");
        }

        @Override
        public @Nullable Integer await(Duration most) {
            try {
                return exit.get(most.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                thread.interrupt();
                return null;
            } catch (ExecutionException e) {
                return null;
            } catch (InterruptedException e) {
                throw Waiting.interrupted(e);
            }
        }
    }
}
