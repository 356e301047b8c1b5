package io.binnacle.prove;

import io.binnacle.base.Skip;
import io.binnacle.prove.process.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A control group below the test's own, in which the kernel enforces a memory limit without swap. */
record MemoryCgroup(Path directory) implements AutoCloseable {

    private static final String NEEDED = "a memory cgroup of the test's own (root is needed)";

    static MemoryCgroup create(int limitMiB) throws IOException {
        String own = Files.readString(Path.of("/proc/self/cgroup"));
        Matcher v1 = Pattern.compile("(?m):memory:(.*)").matcher(own);
        boolean isV1 = v1.find();
        Path parent = isV1
                ? Path.of("/sys/fs/cgroup/memory", v1.group(1))
                : Path.of("/sys/fs/cgroup", own.strip().replaceFirst("(?s).*0::", ""));
        if (!Files.isWritable(parent)) throw Skip.absent(NEEDED);
        MemoryCgroup group = new MemoryCgroup(Files.createDirectory(
                parent.resolve("binnacle-test-" + ProcessHandle.current().pid())));
        Path limit = group.directory.resolve(isV1 ? "memory.limit_in_bytes" : "memory.max");
        if (!Files.exists(limit)) {
            group.close();
            throw Skip.absent(NEEDED);
        }
        Files.writeString(limit, limitMiB + "M");
        Path swap = group.directory.resolve(isV1 ? "memory.swappiness" : "memory.swap.max");
        if (Files.exists(swap)) Files.writeString(swap, "0");
        return group;
    }

    ServerCommand runs(ServerCommand server) {
        return server.under("sh", "-c", "echo 0 >\"$0/cgroup.procs\" && exec \"$@\"", directory.toString());
    }

    /** Its processes must have ended. */
    @Override
    public void close() throws IOException {
        Files.delete(directory);
    }
}
