package io.binnacle.io;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The Linux priorities of this process's threads, including the JVM's own, which Java cannot reach. Thread-safe. */
public final class ThreadPriority {
    private static final Path THREADS = Path.of("/proc/self/task");

    private ThreadPriority() {}

    /**
     * Makes threads this much nicer than the caller. Without privileges, that cannot be undone.
     *
     * @param prefix the beginning of their names, of which Linux keeps 15 bytes
     */
    public static void lower(String prefix, int steps) throws IOException {
        if (!Platform.hasNativeCalls()) throw new IOException("setpriority: no native calls on this system");
        if (CallFilter.mayKill(System.getenv(), CallFilter.STATUS))
            throw new IOException("setpriority: the unit's filter of system calls might kill the process");
        for (String id : new SystemDisk().list(THREADS)) {
            Path thread = THREADS.resolve(id);
            if (name(thread).startsWith(prefix)) NativeCalls.makeNicer(Integer.parseInt(id), steps, thread);
        }
    }

    private static String name(Path thread) throws IOException {
        try {
            return Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException ended) {
            return "";
        }
    }
}
