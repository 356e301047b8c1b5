package io.binnacle.restore;

import io.binnacle.base.Check;
import io.binnacle.base.Volumes;
import io.binnacle.io.DataLayout;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's data directory, as the place a restore ends in. All of a member's state is in the subdirectory
 * {@code member}, so only that is ever renamed. This also works if the directory is a mount point or a link, or its
 * parent is read-only. A log that is kept elsewhere is replaced while there is no {@code member}: as a whole,
 * or file by file if its directory {@linkplain Volumes#isFixed must stay}.
 */
public final class DataDirectory {
    private static final String WORK = "restore.part";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Disk disk;
    private final Path root;
    private final Path member;
    private final Path work;
    private final Path staged;
    /** The log's directory if it is not the usual one. */
    private final @Nullable Path separateLog;

    /** The directory need not exist. */
    public DataDirectory(Path root) {
        this(root, null);
    }

    /** Takes the member's {@code --wal-dir}, or null if it has none. */
    public DataDirectory(Path root, @Nullable Path wal) {
        this(BoltAccess.DISK, root, wal);
    }

    DataDirectory(Disk disk, Path root, @Nullable Path wal) {
        this.disk = disk;
        this.root = root.toAbsolutePath();
        this.member = this.root.resolve(DataLayout.MEMBER);
        this.work = this.root.resolve(WORK);
        this.staged = work.resolve(DataLayout.MEMBER);
        Path log = wal == null ? null : wal.toAbsolutePath();
        Path usual = this.root.resolve(DataLayout.WAL).normalize();
        this.separateLog = log == null || log.normalize().equals(usual) ? null : log;
    }

    /** Where a restore keeps its files until it is done. */
    public Path work() {
        return work;
    }

    /** Whether a restore has begun here and there is no member's data, so that a member would start empty. */
    public boolean isRestoreUnfinished() {
        return Files.exists(work) && !Files.exists(member);
    }

    /** Whether there is a database but no log beside it, as with a member that has a {@code --wal-dir}. */
    public boolean lacksLog() {
        return Files.exists(root.resolve(DataLayout.SNAP)) && !Files.exists(root.resolve(DataLayout.WAL));
    }

    /** Creates the work directory and keeps other restores out until the result is closed. */
    public Closeable claim() throws IOException {
        checkStopped();
        checkSeparateLog();
        disk.createDirectories(work);
        DiskFile lock = disk.open(work.resolve("lock"), Disk.Open.CREATE_OR_OPEN);
        if (lock.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE)) return lock::close;
        lock.close();
        throw new IOException("another restore is writing to " + root + ": wait for it or stop it");
    }

    private void checkSeparateLog() throws IOException {
        if (separateLog == null) return;
        Path log = separateLog.normalize();
        if (log.startsWith(member.normalize()) || root.normalize().startsWith(log)) {
            throw new IOException("the log directory " + log + " must neither hold " + member + " nor lie in it");
        }
    }

    /** Throws if a member is running on the directory. */
    public void checkStopped() throws IOException {
        Path database = root.resolve(DataLayout.DATABASE);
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
        disk.createDirectories(work.resolve(DataLayout.SNAP));
        return work.resolve(DataLayout.DATABASE);
    }

    /** Adds the named member's log to the staged database, and makes both durable. */
    public void stageLog(InitialCluster cluster, String name) throws IOException {
        try (DiskFile database = disk.open(work.resolve(DataLayout.DATABASE), Disk.Open.WRITE)) {
            database.sync();
        }
        Path log = stagedLog();
        disk.deleteTree(log);
        disk.createDirectories(Check.present(log.getParent()));
        new RestoredMember(cluster).writeLog(disk, name, log, work.resolve(DataLayout.SNAP));
        keepOwner(staged);
        keepOwner(log);
        disk.syncDirectory(staged);
    }

    private Path stagedLog() throws IOException {
        return separateLog == null ? work.resolve(DataLayout.WAL) : nearLog(separateLog, WORK);
    }

    /** A place on the log's own volume, to and from which it can be renamed. */
    private static Path nearLog(Path log, String name) throws IOException {
        return Volumes.isFixed(log) ? log.resolve(name) : Path.of(log + "." + name);
    }

    /** Files that root has made go to the owner of the old ones, or the member could not open them. */
    private void keepOwner(Path tree) throws IOException {
        Path old = Files.exists(member) ? member : root;
        Object user = Files.getAttribute(old, "unix:uid");
        if (user.equals(0) || !Files.getAttribute(tree, "unix:uid").equals(0)) return;
        Object group = Files.getAttribute(old, "unix:gid");
        try (Stream<Path> paths = Files.walk(tree)) {
            for (Path path : paths.toList().reversed()) {
                Files.setAttribute(path, "unix:gid", group, LinkOption.NOFOLLOW_LINKS);
                Files.setAttribute(path, "unix:uid", user, LinkOption.NOFOLLOW_LINKS);
            }
        }
    }

    /**
     * Puts the staged files in place and removes the work directory.
     *
     * @return where the old data is now, or null if there was none
     */
    public @Nullable Path install(Instant now) throws IOException {
        Path old = setAside(now);
        if (separateLog != null) installLog(separateLog);
        move(staged, member);
        disk.deleteTree(work);
        return old;
    }

    private void installLog(Path log) throws IOException {
        Path part = stagedLog();
        if (Volumes.isFixed(log)) {
            moveFiles(part, log);
            disk.deleteTree(part);
        } else {
            move(part, log);
        }
    }

    /**
     * Moves the member's data to {@code quarantine-TIME/member}, unless a member is running on it. A separate
     * log gets {@code .quarantine-TIME} added to its name, or moves to {@code quarantine-TIME} inside a directory that
     * must stay.
     *
     * @return that quarantine, which is itself a data directory, or null if there was no data
     */
    public @Nullable Path setAside(Instant now) throws IOException {
        checkStopped();
        checkSeparateLog();
        String name = "quarantine-" + STAMP.format(now);
        Path quarantine = null;
        if (Files.exists(member, LinkOption.NOFOLLOW_LINKS)) {
            quarantine = unused(root.resolve(name));
            disk.createDirectories(quarantine);
            disk.syncDirectory(root);
            move(member, quarantine.resolve(DataLayout.MEMBER));
            disk.syncDirectory(root);
        }
        if (separateLog != null && disk.exists(separateLog)) {
            Path aside = unused(nearLog(separateLog, name));
            if (Volumes.isFixed(separateLog)) {
                moveFiles(separateLog, aside);
            } else {
                move(separateLog, aside);
            }
        }
        return quarantine;
    }

    private Path unused(Path wanted) throws IOException {
        Path path = wanted;
        for (int number = 2; disk.exists(path); number++) path = Path.of(wanted + "-" + number);
        return path;
    }

    /** Moves the oldest segment first, so that what an interruption leaves never passes for a whole, shorter log. */
    private void moveFiles(Path from, Path to) throws IOException {
        for (String name : disk.list(from)) {
            if (Volumes.isOwnEntry(name) || disk.isDirectory(from.resolve(name))) continue;
            if (!disk.exists(to)) {
                disk.createDirectories(to);
                disk.syncDirectory(Check.present(to.getParent()));
            }
            move(from.resolve(name), to.resolve(name));
            disk.syncDirectory(from);
        }
    }

    private void move(Path from, Path to) throws IOException {
        disk.rename(from, to);
        disk.syncDirectory(Check.present(to.getParent()));
    }
}
