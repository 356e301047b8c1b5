package io.binnacle.bench.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A program whose costs are read when it logs a line, or when it exits. Does not outlive this JVM. Not thread-safe. */
public final class WatchedProcess implements AutoCloseable {

    private static final long WAIT_SECONDS_MAX = 1_800;
    private static final long POLL_MILLIS = 20;

    /**
     * The costs since the start.
     *
     * @param nanos elapsed time
     * @param cpuNanos user and system time
     * @param peakResidentBytes the kernel's high-water mark, which includes mapped files
     */
    public record Usage(long nanos, long cpuNanos, long peakResidentBytes) {

        /** The times since an earlier reading. The peak remains that of the whole run. */
        public Usage since(Usage earlier) {
            return new Usage(nanos - earlier.nanos, cpuNanos - earlier.cpuNanos, peakResidentBytes);
        }
    }

    private final long startNanos = System.nanoTime();
    private final Path log;
    private final Process process;
    private final Thread endWithUs;

    /** Starts the program, whose output replaces the log. */
    public WatchedProcess(List<String> command, Path log) throws IOException {
        this.log = log;
        process = Tool.start(command, log);
        endWithUs = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(endWithUs);
    }

    /** Reads the costs so far; fails if the program has exited. */
    public Usage usage() throws IOException {
        if (!process.isAlive()) throw failure("exit " + process.exitValue());
        return new Usage(
                System.nanoTime() - startNanos,
                ProcReading.cpuNanos(process.pid()),
                ProcReading.peakResidentBytes(process.pid()));
    }

    /** Waits until the log has a match for the regular expression. */
    public Usage awaitLog(String regex) throws IOException, InterruptedException {
        Pattern wanted = Pattern.compile(regex);
        while (!wanted.matcher(output()).find()) {
            if (exitsSoon()) throw failure("exit " + process.exitValue() + " before \"" + regex + "\"");
        }
        return usage();
    }

    /** Waits for a successful exit. The costs are those of the last reading, one polling period earlier. */
    public Usage awaitExit() throws IOException, InterruptedException {
        Usage last = usage();
        while (!exitsSoon()) {
            try {
                last = usage();
            } catch (IOException exiting) {
                // keep the last reading
            }
        }
        if (process.exitValue() != 0) throw failure("exit " + process.exitValue());
        return last;
    }

    private boolean exitsSoon() throws IOException, InterruptedException {
        if (System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX)) throw failure("timed out");
        return process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private String output() throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    private IOException failure(String what) throws IOException {
        return new IOException(what + "; tail of " + log + ":\n" + Tool.tail(output()));
    }

    /** Kills the program. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        Runtime.getRuntime().removeShutdownHook(endWithUs);
    }
}
