package io.binnacle.base.metrics;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Process metrics, JVM metrics, and the Go runtime metrics that have a JVM equivalent; docs/compat.md explains why the
 * rest are omitted. Values are read at scrape time.
 */
public final class ProcessSeries {

    private static final double UNLIMITED = Math.scalb(1.0, 64);
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final double MILLIS_PER_SECOND = 1000;

    private ProcessSeries() {}

    public static void add(Series series) {
        process(series);
        runtime(series);
        memory(series);
    }

    private static void process(Series series) {
        var os = ManagementFactory.getOperatingSystemMXBean();
        if (os instanceof com.sun.management.OperatingSystemMXBean more) {
            series.counter(
                    "process_cpu_seconds_total",
                    "Total user and system CPU time spent in seconds.",
                    () -> more.getProcessCpuTime() / NANOS_PER_SECOND);
        }
        if (os instanceof com.sun.management.UnixOperatingSystemMXBean unix) {
            series.gauge("process_open_fds", "Number of open file descriptors.", unix::getOpenFileDescriptorCount);
            series.gauge("os_fd_used", "The number of used file descriptors.", unix::getOpenFileDescriptorCount);
            series.gauge("os_fd_limit", "The file descriptor limit.", unix::getMaxFileDescriptorCount);
            series.gauge(
                    "process_max_fds", "Maximum number of open file descriptors.", unix::getMaxFileDescriptorCount);
        }
        series.gauge(
                "process_resident_memory_bytes", "Resident memory size in bytes.", () -> statusKiB("VmRSS:") * 1024);
        series.gauge(
                "process_virtual_memory_bytes", "Virtual memory size in bytes.", () -> statusKiB("VmSize:") * 1024);
        series.gauge(
                "process_virtual_memory_max_bytes",
                "Maximum amount of virtual memory available in bytes.",
                ProcessSeries::virtualMemoryMax);
        series.counter(
                "process_network_receive_bytes_total",
                "Number of bytes received by the process over the network.",
                () -> octets("InOctets"));
        series.counter(
                "process_network_transmit_bytes_total",
                "Number of bytes sent by the process over the network.",
                () -> octets("OutOctets"));
        double started = ManagementFactory.getRuntimeMXBean().getStartTime() / MILLIS_PER_SECOND;
        series.gauge(
                "process_start_time_seconds", "Start time of the process since unix epoch in seconds.", () -> started);
    }

    /** Registers JVM values under the equivalent Go metric names. */
    private static void runtime(Series series) {
        var threads = ManagementFactory.getThreadMXBean();
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        series.constant(
                "go_info", "Information about the Go environment.", "version=\"java" + Runtime.version() + "\"", 1);
        series.gauge("go_threads", "Number of OS threads created.", threads::getThreadCount);
        series.gauge("go_goroutines", "Number of goroutines that currently exist.", threads::getThreadCount);
        series.gauge(
                "go_sched_gomaxprocs_threads",
                "The number of available processors.",
                () -> Runtime.getRuntime().availableProcessors());
        series.gauge(
                "go_gc_gomemlimit_bytes",
                "The maximum heap size in bytes.",
                () -> Runtime.getRuntime().maxMemory());
        series.family(out -> {
            String name = "go_gc_duration_seconds";
            Series.head(out, name, "summary", "Duration and count of garbage collections.");
            Series.line(out, name + "_sum", "", collectionSeconds(collectors));
            Series.line(out, name + "_count", "", (double) collectors.stream()
                    .mapToLong(one -> Math.max(0, one.getCollectionCount()))
                    .sum());
        });
    }

    /** Registers the JVM's memory use under the names of Go's memory statistics, and under its own. */
    private static void memory(Series series) {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        DoubleSupplier used = () -> memory.getHeapMemoryUsage().getUsed();
        DoubleSupplier committed = () -> memory.getHeapMemoryUsage().getCommitted();
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        series.gauge("go_memstats_alloc_bytes", "Number of bytes allocated in heap and currently in use.", used);
        series.gauge("go_memstats_heap_alloc_bytes", "Number of heap bytes allocated and currently in use.", used);
        series.gauge("go_memstats_heap_inuse_bytes", "Number of heap bytes that are in use.", used);
        series.gauge(
                "go_memstats_heap_idle_bytes",
                "Number of heap bytes waiting to be used.",
                () -> committed.getAsDouble() - used.getAsDouble());
        series.gauge("go_memstats_heap_sys_bytes", "Number of heap bytes obtained from system.", committed);
        series.gauge(
                "go_memstats_sys_bytes",
                "Number of bytes obtained from system.",
                () -> committed.getAsDouble() + memory.getNonHeapMemoryUsage().getCommitted());
        series.gauge(
                "go_memstats_other_sys_bytes",
                "Number of bytes used for other system allocations.",
                () -> memory.getNonHeapMemoryUsage().getCommitted());
        series.gauge(
                "go_memstats_last_gc_time_seconds",
                "Number of seconds since 1970 of last garbage collection.",
                () -> lastCollectionSeconds(collectors));
        if (ManagementFactory.getThreadMXBean() instanceof com.sun.management.ThreadMXBean more) {
            series.counter(
                    "go_memstats_alloc_bytes_total",
                    "Total number of bytes allocated in heap until now, even if released already.",
                    more::getTotalThreadAllocatedBytes);
        }
        series.gauge("jvm_memory_heap_used_bytes", "Used heap memory in bytes.", used);
        series.gauge("jvm_memory_heap_committed_bytes", "Committed heap memory in bytes.", committed);
        series.counter(
                "jvm_gc_collection_seconds_total",
                "Time spent in garbage collection.",
                () -> collectionSeconds(collectors));
    }

    private static double collectionSeconds(List<GarbageCollectorMXBean> collectors) {
        return collectors.stream()
                        .mapToLong(one -> Math.max(0, one.getCollectionTime()))
                        .sum()
                / MILLIS_PER_SECOND;
    }

    /** Returns 0 before the first collection. */
    private static double lastCollectionSeconds(List<GarbageCollectorMXBean> collectors) {
        long newest = 0;
        for (GarbageCollectorMXBean one : collectors) {
            if (!(one instanceof com.sun.management.GarbageCollectorMXBean more) || more.getLastGcInfo() == null) {
                continue;
            }
            newest = Math.max(newest, more.getLastGcInfo().getEndTime());
        }
        return newest == 0 ? 0 : (ManagementFactory.getRuntimeMXBean().getStartTime() + newest) / MILLIS_PER_SECOND;
    }

    /** Reads a value from {@code /proc/self/status}. Returns 0 outside Linux, where the file does not exist. */
    private static double statusKiB(String name) {
        for (String line : linesOf("status")) {
            if (line.startsWith(name)) return Long.parseLong(line.replaceAll("\\D", ""));
        }
        return 0;
    }

    private static double virtualMemoryMax() {
        for (String line : linesOf("limits")) {
            if (!line.startsWith("Max address space")) continue;
            String soft = line.substring("Max address space".length()).strip().split(" +", -1)[0];
            return soft.equals("unlimited") ? UNLIMITED : Double.parseDouble(soft);
        }
        return 0;
    }

    /**
     * Reads a column from the second pair of lines (IpExt) in {@code /proc/self/net/netstat}: one line of names, one of
     * values.
     */
    public static double octets(String name) {
        List<String> lines = linesOf("net/netstat").stream()
                .filter(line -> line.startsWith("IpExt:"))
                .toList();
        if (lines.size() < 2) return 0;
        List<String> names = List.of(lines.get(0).split(" ", -1));
        String[] values = lines.get(1).split(" ", -1);
        int at = names.indexOf(name);
        return at < 0 || at >= values.length ? 0 : Double.parseDouble(values[at]);
    }

    private static List<String> linesOf(String file) {
        try {
            return Files.readAllLines(Path.of("/proc/self", file.split("/", -1)));
        } catch (IOException notLinux) {
            return List.of();
        }
    }
}
