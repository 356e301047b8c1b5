package io.binnacle.prove.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A control group below this process's own, in which the kernel enforces a memory limit without swap. */
public record MemoryCgroup(Path directory) implements AutoCloseable {

    /** What a host lacks on which {@link #create} gives nothing. */
    public static final String NEEDED = "a memory cgroup of the test's own (root is needed)";

    private static final AtomicInteger CREATED = new AtomicInteger();

    /** A new group, or empty if this process may not make one. */
    public static Optional<MemoryCgroup> create(int limitMiB) throws IOException {
        String own = Files.readString(Path.of("/proc/self/cgroup"));
        Matcher v1 = Pattern.compile("(?m):memory:(.*)").matcher(own);
        boolean isV1 = v1.find();
        Path parent = isV1
                ? Path.of("/sys/fs/cgroup/memory", v1.group(1))
                : Path.of("/sys/fs/cgroup", own.strip().replaceFirst("(?s).*0::", ""));
        if (!Files.isWritable(parent)) return Optional.empty();
        MemoryCgroup group = new MemoryCgroup(Files.createDirectory(
                parent.resolve("binnacle-test-" + ProcessHandle.current().pid() + "-" + CREATED.incrementAndGet())));
        Path limit = group.directory.resolve(isV1 ? "memory.limit_in_bytes" : "memory.max");
        if (!Files.exists(limit)) {
            group.close();
            return Optional.empty();
        }
        Files.writeString(limit, limitMiB + "M");
        Path swap = group.directory.resolve(isV1 ? "memory.swappiness" : "memory.swap.max");
        if (Files.exists(swap)) Files.writeString(swap, "0");
        return Optional.of(group);
    }

    /** The server inside this group. */
    public ServerCommand runs(ServerCommand server) {
        return server.under("sh", "-c", "echo 0 >\"$0/cgroup.procs\" && exec \"$@\"", directory.toString());
    }

    /** Whether the kernel has killed a process of this group for its memory. */
    public boolean hasKilled() throws IOException {
        Path v1 = directory.resolve("memory.oom_control");
        return Files.readAllLines(Files.exists(v1) ? v1 : directory.resolve("memory.events")).stream()
                .anyMatch(line -> line.matches("oom_kill [1-9].*"));
    }

    /** Its processes must have ended. */
    @Override
    public void close() throws IOException {
        Files.delete(directory);
    }
}
