package io.binnacle.embedded;

import io.binnacle.base.Check;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The files that a cluster adds to the real disk, so that exactly those can be removed. It owns only what it has
 * created atomically. Guarded by the cluster's lock.
 */
final class Footprint implements AutoCloseable {

    private static final Disk DISK = new SystemDisk();
    /** A file, since only Linux's own calls can lock a directory. */
    private static final String LOCK = "cluster.lock";

    private final Path scratch = Path.of(System.getProperty("java.io.tmpdir"), "binnacle-" + UUID.randomUUID())
            .toAbsolutePath();
    private final List<DiskFile> locks = new ArrayList<>();
    private final List<Path> owned = new ArrayList<>();
    private final Set<Path> removedIfEmpty = new TreeSet<>(Comparator.reverseOrder()); // deepest first

    /**
     * Whether a member, in any process, has this data directory open. The log is asked too, because on Linux the
     * portable disk does not see etcd's lock on the database.
     */
    static boolean isInUse(Path dataDirectory, Path log) throws IOException {
        if (isLocked(dataDirectory.resolve(DataLayout.DATABASE), DiskFile.Lock.FLOCK_EXCLUSIVE)) return true;
        if (!DISK.isDirectory(log)) return false;
        for (String name : DISK.list(log)) {
            if (name.endsWith(".wal") && isLocked(log.resolve(name), DiskFile.Lock.OFD_EXCLUSIVE)) return true;
        }
        return false;
    }

    private static boolean isLocked(Path path, DiskFile.Lock lock) throws IOException {
        try (DiskFile file = DISK.open(path, Disk.Open.WRITE)) {
            return !file.tryLock(lock);
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    static IOException inUse(Path dataDirectory) {
        return new IOException(dataDirectory + " is in use; stop its owner or choose another directory");
    }

    /** A temporary directory, which exists only once something is put there. */
    Path scratch() {
        return scratch;
    }

    /** Keeps other clusters out of a data directory until this one is closed. */
    void lock(Path dataDirectory) throws IOException {
        makeDirectories(dataDirectory);
        Path path = dataDirectory.resolve(LOCK);
        DiskFile file = DISK.open(path, Disk.Open.CREATE_OR_OPEN);
        try {
            // A file with content was deleted by its last holder after we opened it.
            if (file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE) && file.size() == 0) {
                locks.add(file);
                return;
            }
        } finally {
            if (!locks.contains(file)) file.close();
        }
        removedIfEmpty.remove(dataDirectory);
        throw inUse(dataDirectory);
    }

    /** Creates a directory and owns all that will be in it. Returns false if it exists. */
    boolean claim(Path directory) throws IOException {
        makeDirectories(Check.present(directory.getParent()));
        try {
            owned.add(Files.createDirectory(directory));
        } catch (FileAlreadyExistsException failed) {
            return false;
        }
        DISK.chmod(directory, 0700);
        DISK.syncDirectory(Check.present(directory.getParent()));
        return true;
    }

    /** Writes a new file and syncs it. */
    Path write(Path file, String text) throws IOException {
        makeDirectories(Check.present(file.getParent()));
        owned.add(Files.createFile(file));
        return Files.writeString(file, text, StandardOpenOption.SYNC);
    }

    private void makeDirectories(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent == null || Files.isDirectory(directory)) return;
        makeDirectories(parent);
        DISK.createDirectories(directory);
        removedIfEmpty.add(directory);
        DISK.syncDirectory(parent);
    }

    /** Gives up all but the temporary directory, because it may hold data that matters. */
    void keep() {
        owned.clear();
        removedIfEmpty.clear();
    }

    @Override
    public void close() throws IOException {
        try {
            DISK.deleteTree(scratch);
            for (DiskFile lock : locks) {
                Path home = Check.present(lock.path().getParent());
                // The etcd program does not heed our lock.
                if (!owned.isEmpty() && isInUse(home, home.resolve(DataLayout.WAL))) keep();
            }
            for (Path path : owned) DISK.deleteTree(path);
            for (DiskFile lock : locks) {
                try (lock) {
                    DISK.deleteTree(lock.path());
                    lock.truncate(1);
                }
            }
            for (Path directory : removedIfEmpty) {
                if (DISK.isDirectory(directory) && DISK.list(directory).isEmpty()) DISK.delete(directory);
            }
        } finally {
            for (DiskFile lock : locks) lock.close();
        }
    }
}
