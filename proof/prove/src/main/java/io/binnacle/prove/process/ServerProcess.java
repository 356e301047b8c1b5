package io.binnacle.prove.process;

import io.binnacle.base.Check;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One run of a server on a data directory. A run ends when the server is stopped or killed; {@link #start} begins the
 * next one with the same setup.
 *
 * <p>Not thread-safe. A dedicated thread reads the log and exits with the process.
 */
public final class ServerProcess implements RunningServer {
    private static final Duration READY_MAX = Duration.ofMinutes(3); // generous, to allow for a busy machine
    private static final Duration STOP_MAX = Duration.ofSeconds(30);

    private final ServerCommand command;

    /** Null for a proxy. */
    private final @Nullable ServerSetup setup;

    private final Process process;
    private final ServerLog log;

    private ServerProcess(ServerCommand command, @Nullable ServerSetup setup, Process process, ServerLog log) {
        this.command = command;
        this.setup = setup;
        this.process = process;
        this.log = log;
    }

    /**
     * Starts a server and waits until it reports that it is serving.
     *
     * @throws StartFailure if it exits or is not ready within three minutes
     */
    public static ServerProcess start(ServerCommand command, ServerSetup setup) throws StartFailure {
        ServerProcess server = launch(command, setup);
        server.requireReady(READY_MAX);
        return server;
    }

    /** Starts a server without waiting, for starts that are expected to fail. */
    public static ServerProcess launch(ServerCommand command, ServerSetup setup) {
        return launch(command, setup, ProcessBuilder.Redirect.PIPE);
    }

    /** The same, with another target for its output. {@link #log} stays empty unless that is a pipe. */
    public static ServerProcess launch(ServerCommand command, ServerSetup setup, ProcessBuilder.Redirect output) {
        return launch(command, setup, setup.arguments(), output);
    }

    /** Starts a server that is no member, and waits until it serves. */
    static ServerProcess startOther(ServerCommand command, List<String> arguments) throws StartFailure {
        ServerProcess server = launch(command, null, arguments, ProcessBuilder.Redirect.PIPE);
        server.requireReady(READY_MAX);
        return server;
    }

    private static ServerProcess launch(
            ServerCommand command,
            @Nullable ServerSetup setup,
            List<String> arguments,
            ProcessBuilder.Redirect output) {
        List<String> line = new ArrayList<>(command.command());
        line.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output);
        ToolRun.cleanEnvironment(builder);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            return new ServerProcess(command, setup, process, ServerLog.follow(process.getInputStream()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + line, e);
        }
    }

    /**
     * Waits until the server is serving.
     *
     * @throws StartFailure if it exits or the timeout expires first, in which case it is killed
     */
    @Override
    public void requireReady(Duration most) throws StartFailure {
        if (!awaitReady(most)) {
            Integer exit = exit();
            List<String> lines = log.lines();
            kill();
            throw new StartFailure(command.name(), exit, lines);
        }
    }

    /** Waits until the server is ready, the process exits or the timeout expires. Returns whether it is ready. */
    public boolean awaitReady(Duration most) {
        return log.awaitReady(most);
    }

    /** The exit code, or null while running. Death by signal gives 128 plus the signal number. */
    public @Nullable Integer exit() {
        return process.isAlive() ? null : process.exitValue();
    }

    /** Waits for the process to exit and its last line to be read; null on timeout. */
    public @Nullable Integer awaitExit(Duration most) {
        try {
            if (!process.waitFor(most.toMillis(), TimeUnit.MILLISECONDS)) return null;
            log.awaitEnd();
            return process.exitValue();
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }

    /**
     * Sends SIGTERM and waits for the server to exit.
     *
     * @return the exit code
     * @throws IllegalStateException if it is still running after 30 seconds, in which case it is killed
     */
    @Override
    public int stop() {
        // Process.destroy also closes its output, so logging would crash it mid-shutdown
        process.toHandle().destroy();
        Integer exit = awaitExit(STOP_MAX);
        if (exit == null) {
            kill();
            throw new IllegalStateException(command.name() + " did not stop on SIGTERM; log ends:\n" + log.tail(20));
        }
        return exit;
    }

    /** Kills the process and its descendants with SIGKILL and waits for it to exit. */
    @Override
    public void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        if (awaitExit(STOP_MAX) == null) {
            throw new IllegalStateException("process " + process.pid() + " survived SIGKILL");
        }
    }

    /** Sends SIGSTOP. */
    public void pause() {
        ToolRun.of("kill", "-STOP", Long.toString(pid())).output();
    }

    /** Whether all threads have stopped. A thread first finishes its sync. */
    public boolean isPaused() {
        return ToolRun.of("ps", "-Lo", "state=", Long.toString(pid()))
                .output()
                .lines()
                .allMatch("T"::equals);
    }

    /** Sends SIGCONT. */
    public void resume() {
        ToolRun.of("kill", "-CONT", Long.toString(pid())).output();
    }

    public ServerSetup setup() {
        return Check.present(setup);
    }

    public ServerCommand command() {
        return command;
    }

    /** For signals that the caller does not wait for. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    public long pid() {
        return process.pid();
    }

    /** The memory that it holds and that the kernel cannot reclaim. */
    public long anonymousMiB() throws IOException {
        String status = Files.readString(Path.of("/proc/" + pid() + "/status"));
        long mib = Long.parseLong(status.replaceAll("(?s).*RssAnon:\\s*(\\d+).*", "$1")) >> 10;
        System.out.println("the member holds " + mib + " MiB");
        return mib;
    }

    public ServerLog log() {
        return log;
    }

    /** Kills the process if it is still running. */
    @Override
    public void close() {
        if (process.isAlive()) kill();
    }
}
