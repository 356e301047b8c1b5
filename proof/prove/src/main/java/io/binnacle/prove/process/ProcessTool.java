package io.binnacle.prove.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A tool that runs as a separate process.
 *
 * @param command the program and its leading arguments
 */
public record ProcessTool(List<String> command) implements Tool {
    public ProcessTool {
        command = List.copyOf(command);
    }

    @Override
    public RunningTool start(
            List<String> arguments,
            Map<String, String> environment,
            Path directory,
            byte[] stdin,
            boolean stdinStaysOpen) {
        List<String> line = new ArrayList<>(command);
        line.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            Run run = new Run(process, new Pump(process.getInputStream()), new Pump(process.getErrorStream()));
            try {
                process.getOutputStream().write(stdin);
                process.getOutputStream().flush();
                if (!stdinStaysOpen) process.getOutputStream().close();
            } catch (IOException e) {
                return run; // it exited without reading; the exit code shows why
            }
            return run;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + line, e);
        }
    }

    private record Run(Process process, Pump out, Pump err) implements RunningTool {
        @Override
        public byte[] stdout() {
            return out.bytes();
        }

        @Override
        public byte[] stderr() {
            return err.bytes();
        }

        @Override
        public void write(String text) {
            try {
                process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
                process.getOutputStream().flush();
            } catch (IOException e) {
                throw new UncheckedIOException("standard input", e);
            }
        }

        @Override
        public void endInput() {
            try {
                process.getOutputStream().close();
            } catch (IOException e) {
                throw new UncheckedIOException("standard input", e);
            }
        }

        @Override
        public void signal(String name) {
            ToolRun.of("kill", "-" + name, Long.toString(process.pid()));
        }

        @Override
        public @Nullable Integer await(Duration most) {
            try {
                boolean ended = process.waitFor(most.toMillis(), TimeUnit.MILLISECONDS);
                if (!ended) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly().waitFor();
                }
                out.join();
                err.join();
                return ended ? process.exitValue() : null;
            } catch (InterruptedException e) {
                throw Waiting.interrupted(e);
            }
        }
    }

    /** Collects a process's output on a thread that ends when the process does. */
    private static final class Pump {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Thread thread;

        Pump(InputStream in) {
            thread = Thread.ofPlatform().daemon().start(() -> {
                try (in) {
                    in.transferTo(bytes);
                } catch (IOException e) {
                    return; // the process was killed during the read
                }
            });
        }

        byte[] bytes() {
            return bytes.toByteArray();
        }

        void join() throws InterruptedException {
            thread.join(5_000); // a grandchild may hold the pipe longer
        }
    }
}
