package io.binnacle.member.replication.startup;

import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member's data directory and that of its WAL, which may lie elsewhere, and their preparation at startup. */
public record DataDirectory(Disk disk, Path root, Path wal) {

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    private Path member() {
        return root.resolve(DataLayout.MEMBER);
    }

    Path snap() {
        return root.resolve(DataLayout.SNAP);
    }

    Path db() {
        return root.resolve(DataLayout.DATABASE);
    }

    /** A database received together with the snapshot at an index. */
    Path receivedDb(long index) {
        return DataLayout.received(root, index);
    }

    /** Whether a WAL exists, meaning the directory belongs to an existing member. */
    public boolean hasLog() throws IOException {
        return WalReading.exists(disk, wal);
    }

    /**
     * Creates missing directories and checks that they are writable. Unrelated files are left alone.
     *
     * @throws StartError naming the directory that is unusable or is not a member directory
     */
    void prepare() throws StartError {
        prepareRoot();
        writable(member(), "cannot access member directory");
        writable(snap(), "cannot access snapshot directory");
        Path aboveLog = wal.getParent();
        if (aboveLog == null || aboveLog.equals(member())) return;
        String what = "cannot access log directory";
        try {
            writable(disk.isDirectory(wal) ? wal : aboveLog, what); // the parent of a volume is often root's
        } catch (IOException failed) {
            throw new StartError(what + ": " + failed.getMessage(), failed);
        }
    }

    /** As {@link #prepare}, for the data directory alone. */
    void prepareRoot() throws StartError {
        checkKind();
        writable(root, "cannot access data directory");
    }

    /** Checks from the entry names that this is a member directory. Errors use etcd's messages. */
    private void checkKind() throws StartError {
        List<String> names;
        try {
            if (!disk.exists(root)) return;
            names = disk.list(root);
        } catch (IOException failed) {
            throw new StartError("failed to list data directory " + root + ": " + failed.getMessage(), failed);
        }
        String refusal = DirectoryKind.of(names).refusal();
        if (!refusal.isEmpty()) throw new StartError(refusal);
    }

    /** Removes files left by an interrupted transfer. The caller must hold the database lock. */
    void clean() throws StartError {
        try {
            for (String name : disk.list(snap())) {
                if (name.startsWith("tmp") || name.startsWith("db.tmp.")) disk.delete(snap().resolve(name));
            }
        } catch (IOException failed) {
            throw new StartError("cannot clean snapshot directory: " + failed.getMessage(), failed);
        }
    }

    private void writable(Path directory, String what) throws StartError {
        Path probe = directory.resolve(".touch");
        try {
            make(directory);
        } catch (IOException failed) {
            String why = String.valueOf(failed.getMessage());
            throw new StartError(
                    what + ": mkdir " + directory + ": "
                            + why.substring(why.lastIndexOf(": ") + 1).strip().toLowerCase(Locale.ROOT),
                    failed);
        }
        try {
            disk.open(probe, Disk.Open.CREATE_OR_TRUNCATE).close();
            disk.delete(probe);
        } catch (IOException failed) {
            throw new StartError(what + ": " + failed.getMessage(), failed);
        }
    }

    /**
     * Creates a directory and any missing parents and makes their directory entries durable, since losing them would
     * lose everything the member later syncs beneath them. An existing directory is synced again, in case the member
     * that created it crashed before syncing it.
     */
    private void make(Path directory) throws IOException {
        Path above = directory;
        do {
            above = above.getParent();
        } while (above != null && !disk.isDirectory(above));
        boolean existed = disk.isDirectory(directory);
        disk.createDirectories(directory);
        if (existed && !directory.startsWith(member())) {
            syncForeign(directory.getParent());
            return;
        }
        for (Path parent = directory.getParent(); parent != null; parent = parent.getParent()) {
            disk.syncDirectory(parent);
            if (parent.equals(above)) return;
        }
    }

    /**
     * The parent of an existing directory may belong to another user, so this member may lack permission to open it.
     */
    private void syncForeign(@Nullable Path parent) {
        try {
            if (parent != null) disk.syncDirectory(parent);
        } catch (IOException notOurs) {
            LOG.atDebug()
                    .addKeyValue("path", String.valueOf(parent))
                    .addKeyValue("error", notOurs.getMessage())
                    .log("failed to sync the parent directory");
        }
    }
}
