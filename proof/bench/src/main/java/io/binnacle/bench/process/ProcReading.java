package io.binnacle.bench.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * A process's statistics as reported by Linux; see proc(5).
 *
 * @param cpuNanos user and system time of all threads, including exited ones, with 10 ms resolution
 * @param anonymousBytes resident memory not backed by a file ({@code RssAnon})
 * @param residentBytes total resident memory ({@code VmRSS})
 * @param voluntarySwitches voluntary context switches by live threads
 */
public record ProcReading(long cpuNanos, long anonymousBytes, long residentBytes, long voluntarySwitches) {

    /** Linux reports times to user space in hundredths of a second on every architecture. */
    private static final long NANOS_PER_TICK = 10_000_000;

    private static final int OWN_TIME_FIELD = 14;
    private static final int CHILDREN_TIME_FIELD = 16;

    public static ProcReading of(long pid) throws IOException {
        Path proc = Path.of("/proc", Long.toString(pid));
        String status = Files.readString(proc.resolve("status"));
        return new ProcReading(
                cpuNanos(pid),
                value(status, "RssAnon:") << 10,
                value(status, "VmRSS:") << 10,
                voluntarySwitches(proc.resolve("task")));
    }

    /** The combined current usage of these processes. */
    public static ProcReading sum(List<MeasuredServer> servers) throws IOException {
        ProcReading sum = new ProcReading(0, 0, 0, 0);
        for (MeasuredServer server : servers) {
            ProcReading one = server.reading();
            sum = new ProcReading(
                    sum.cpuNanos + one.cpuNanos,
                    sum.anonymousBytes + one.anonymousBytes,
                    sum.residentBytes + one.residentBytes,
                    sum.voluntarySwitches + one.voluntarySwitches);
        }
        return sum;
    }

    /** Reads only anonymous memory, for frequent sampling. */
    static long anonymousBytes(long pid) throws IOException {
        return value(Files.readString(Path.of("/proc", Long.toString(pid), "status")), "RssAnon:") << 10;
    }

    /** Reads the highest resident memory so far, including mapped files. */
    static long peakResidentBytes(long pid) throws IOException {
        return value(Files.readString(Path.of("/proc", Long.toString(pid), "status")), "VmHWM:") << 10;
    }

    static long diskReadBytes(long pid) throws IOException {
        return value(Files.readString(Path.of("/proc", Long.toString(pid), "io")), "read_bytes:");
    }

    static long cpuNanos(long pid) throws IOException {
        return timeNanos(pid, OWN_TIME_FIELD);
    }

    /** The CPU time of the programs that this process has run to their end. */
    public static long endedChildrenCpuNanos() throws IOException {
        return timeNanos(ProcessHandle.current().pid(), CHILDREN_TIME_FIELD);
    }

    /** Adds the user time in this field and the system time after it. */
    private static long timeNanos(long pid, int field) throws IOException {
        String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1); // starts at field 3, the state
        return (Long.parseLong(fields[field - 3]) + Long.parseLong(fields[field - 2])) * NANOS_PER_TICK;
    }

    private static long voluntarySwitches(Path tasks) throws IOException {
        long sum = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
            for (Path thread : threads) {
                try {
                    sum += value(Files.readString(thread.resolve("status")), "voluntary_ctxt_switches:");
                } catch (NoSuchFileException ended) {
                    // the thread exited after it was listed
                }
            }
        }
        return sum;
    }

    private static long value(String status, String label) throws IOException {
        for (String line : (Iterable<String>) status.lines()::iterator) {
            if (line.startsWith(label)) {
                return Long.parseLong(
                        line.substring(label.length()).replace("kB", "").strip());
            }
        }
        throw new IOException("no " + label + " in /proc/PID/status: the process has ended");
    }
}
