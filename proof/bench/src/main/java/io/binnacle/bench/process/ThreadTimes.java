package io.binnacle.bench.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The CPU time of a process's live threads, by kind. Go does not name its threads, so all of etcd's are "other". */
public final class ThreadTimes {

    /** A kind of thread, recognized by the start of its name. */
    public enum Kind {
        LOOPS("event loops", "client"),
        CORE("core", "core"),
        WAL("wal", "wal$"),
        COMMITTER("committer", "committer"),
        CATCH_UP("watch catch-up", "watch$"),
        QUICK_COMPILER("C1", "C1 "),
        OPTIMIZING_COMPILER("C2", "C2 "),
        COLLECTOR("collector", "G1 |GC "),
        OTHER("other threads", "");

        private final String label;
        private final String start;

        Kind(String label, String start) {
            this.label = label;
            this.start = start;
        }

        /** The name in results. */
        public String label() {
            return label;
        }

        static Kind of(String thread) {
            for (Kind kind : values()) {
                if (thread.matches("(" + kind.start + ").*")) return kind;
            }
            return OTHER;
        }
    }

    private final Map<Kind, Long> nanos = new EnumMap<>(Kind.class);

    ThreadTimes(long pid) throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads) {
                try {
                    Kind kind = Kind.of(Files.readString(thread.resolve("comm")).strip());
                    String times = Files.readString(thread.resolve("schedstat"));
                    nanos.merge(kind, Long.parseLong(times.substring(0, times.indexOf(' '))), Long::sum);
                } catch (IOException unreadable) {
                    if (Files.exists(thread)) throw unreadable; // otherwise it exited after it was listed
                }
            }
        }
    }

    /** User and system time of all threads of a kind. */
    public long nanos(Kind kind) {
        return nanos.getOrDefault(kind, 0L);
    }
}
