package io.binnacle.restore;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/**
 * A member's data directory, as the place a restore ends in. All of a member's state is in the subdirectory
 * {@code member}, so only that is ever renamed. This also works if the directory is a mount point or a link, or its
 * parent is read-only.
 */
public final class DataDirectory {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Disk disk;
    private final Path root;
    private final Path member;
    private final Path work;
    private final Path staged;

    /** The directory need not exist. */
    public DataDirectory(Path root) {
        this(BoltAccess.DISK, root);
    }

    DataDirectory(Disk disk, Path root) {
        this.disk = disk;
        this.root = root.toAbsolutePath();
        this.member = this.root.resolve("member");
        this.work = this.root.resolve("restore.part");
        this.staged = work.resolve("member");
    }

    /** Where a restore keeps its files until it is done. */
    public Path work() {
        return work;
    }

    /** Whether a restore has begun here and there is no member's data, so that a member would start empty. */
    public boolean isRestoreUnfinished() {
        return Files.exists(work) && !Files.exists(member);
    }

    /** Creates the work directory and keeps other restores out until the result is closed. */
    public Closeable claim() throws IOException {
        checkStopped();
        disk.createDirectories(work);
        DiskFile lock = disk.open(work.resolve("lock"), Disk.Open.CREATE_OR_OPEN);
        if (lock.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE)) return lock::close;
        lock.close();
        throw new IOException("another restore is writing to " + root + ": wait for it or stop it");
    }

    private void checkStopped() throws IOException {
        Path database = member.resolve("snap/db");
        if (!Files.isRegularFile(database)) return;
        try (DiskFile file = disk.open(database, Disk.Open.READ)) {
            if (!file.tryLock(DiskFile.Lock.FLOCK_SHARED)) {
                throw new IOException("a member is running on " + root + ": stop it first");
            }
        }
    }

    /** Begins the new member's files afresh, and returns where its database is to be written. */
    public Path stageDatabase() throws IOException {
        disk.deleteTree(staged);
        disk.createDirectories(staged.resolve("snap"));
        return staged.resolve("snap/db");
    }

    /** Adds the named member's log to the staged database, and makes both durable. */
    public void stageLog(InitialCluster cluster, String name) throws IOException {
        try (DiskFile database = disk.open(staged.resolve("snap/db"), Disk.Open.WRITE)) {
            database.sync();
        }
        new RestoredMember(cluster).writeLog(disk, name, staged.resolve("wal"), staged.resolve("snap"));
        disk.syncDirectory(staged);
    }

    /**
     * Puts the staged files in place and removes the work directory.
     *
     * @return where the old data is now, or null if there was none
     */
    public @Nullable Path install(Instant now) throws IOException {
        Path old = setAside(now);
        disk.rename(staged, member);
        disk.syncDirectory(root);
        disk.deleteTree(work);
        return old;
    }

    /**
     * Moves the member's data to {@code quarantine-TIME/member}, unless a member is running on it.
     *
     * @return that quarantine, which is itself a data directory, or null if there was no data
     */
    public @Nullable Path setAside(Instant now) throws IOException {
        if (!Files.exists(member, LinkOption.NOFOLLOW_LINKS)) return null;
        checkStopped();
        String name = "quarantine-" + STAMP.format(now);
        Path quarantine = root.resolve(name);
        for (int number = 2; disk.exists(quarantine); number++) quarantine = root.resolve(name + "-" + number);
        disk.createDirectories(quarantine);
        disk.syncDirectory(root);
        disk.rename(member, quarantine.resolve("member"));
        disk.syncDirectory(quarantine);
        disk.syncDirectory(root);
        return quarantine;
    }
}
