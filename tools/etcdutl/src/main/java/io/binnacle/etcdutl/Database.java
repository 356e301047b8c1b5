package io.binnacle.etcdutl;

import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Opens a database file that no process is using, and reports errors with etcd's messages. */
final class Database {
    private static final long LOCK_POLL_MILLIS = 50;
    private static final int CRASH_EXIT = 2;

    private Database() {}

    /** Resolves a file name. The file must exist. */
    static Path existing(Invocation call, String name) throws CommandFailure {
        Path path = call.console().file(name);
        if (!Files.exists(path)) throw CommandFailure.of(1, "stat " + name + ": no such file or directory");
        return path;
    }

    /**
     * Opens the database, waiting up to {@code --timeout} for its lock; 0 waits indefinitely.
     *
     * @throws BoltException if a page read while opening is malformed
     */
    static BoltFile open(Invocation call, Path path, String name, boolean readOnly, UtlLog log)
            throws CommandFailure, InterruptedException {
        return open(new SystemDisk(), call, path, name, readOnly, log);
    }

    static BoltFile open(Disk disk, Invocation call, Path path, String name, boolean readOnly, UtlLog log)
            throws CommandFailure, InterruptedException {
        long nanos = call.flags().nanos("timeout");
        long end = System.nanoTime() + nanos;
        while (true) {
            try {
                return BoltFile.open(disk, path, BoltOptions.defaults().withReadOnly(readOnly));
            } catch (BoltException e) {
                switch (e.kind()) {
                    case LOCKED -> {
                        if (nanos > 0 && System.nanoTime() > end) throw locked(call, name, log);
                    }
                    case INVALID_DATABASE, CHECKSUM_ERROR, VERSION_MISMATCH ->
                        throw CommandFailure.of(1, String.valueOf(e.getMessage()));
                    case CORRUPT_PAGE -> throw e;
                    case TRUNCATED, DISK_FAILED, CLOSED -> throw CommandFailure.of(1, name + ": " + e.getMessage());
                }
            }
            Thread.sleep(LOCK_POLL_MILLIS);
        }
    }

    private static CommandFailure locked(Invocation call, String name, UtlLog log) {
        log.with("path", name).with("error", "timeout").line("panic", "failed to open database");
        call.err()
                .line("panic: failed to open database")
                .line("")
                .line(name + " is locked by a running member: stop it first");
        return CommandFailure.silent(CRASH_EXIT);
    }

    /** Commits a change, or leaves the file as it was. */
    static void transaction(BoltFile file, Consumer<BoltWriter> change) {
        try (BoltWriter writer = file.begin()) {
            change.accept(writer);
            writer.commit();
        }
    }

    /** Reports a malformed page with its location, using the exit code of etcd's crash. */
    static CommandFailure damaged(Invocation call, String finding) {
        call.err().line("panic: " + finding);
        return CommandFailure.silent(CRASH_EXIT);
    }
}
