package io.binnacle.io;

import io.binnacle.base.Check;
import io.binnacle.base.Volumes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Moves a stopped member's files. All of its state is in the subdirectory {@code member}, so only that is ever renamed.
 * This also works if the data directory is a mount point or a link, or its parent is read-only. A log that is kept
 * elsewhere is moved while there is no {@code member}: as a whole, or file by file if its directory
 * {@linkplain Volumes#isFixed must stay}.
 */
public final class MemberFiles {
    /** What was set aside has this in its name, before the time. */
    public static final String QUARANTINE = "quarantine-";

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Disk disk;
    private final Path root;
    private final Path member;
    /** The log's directory if it is not the usual one. */
    private final @Nullable Path separateLog;

    /** Takes the member's data directory, and its {@code --wal-dir} or null. Neither need exist. */
    public MemberFiles(Disk disk, Path root, @Nullable Path wal) {
        this.disk = disk;
        this.root = root.toAbsolutePath();
        this.member = this.root.resolve(DataLayout.MEMBER);
        Path log = wal == null ? null : wal.toAbsolutePath();
        Path usual = this.root.resolve(DataLayout.WAL).normalize();
        this.separateLog = log == null || log.normalize().equals(usual) ? null : log;
    }

    /** Whether a member holds the lock of its database, or of the stand-in for one that it cannot read. */
    public boolean isInUse() throws IOException {
        return isLocked(root.resolve(DataLayout.DATABASE)) || isLocked(root.resolve(DataLayout.STAND_IN));
    }

    private boolean isLocked(Path database) throws IOException {
        if (!disk.exists(database) || disk.isDirectory(database)) return false;
        try (DiskFile file = disk.open(database, Disk.Open.READ)) {
            return !file.tryLock(DiskFile.Lock.FLOCK_SHARED);
        }
    }

    /** Fails if a member is running on the files, or if its log cannot be moved apart from the rest. */
    public void checkMovable() throws IOException {
        if (isInUse()) throw new IOException("a member is running on " + root + ": stop it first");
        if (separateLog == null) return;
        Path log = separateLog.normalize();
        if (log.startsWith(member.normalize()) || root.normalize().startsWith(log)) {
            throw new IOException("the log directory " + log + " must neither hold " + member + " nor lie in it");
        }
    }

    /**
     * A path with this name on the volume of a separate log directory, so that the log can be renamed to and from it.
     * Null if the log is in its usual place.
     */
    public @Nullable Path nearLog(String name) throws IOException {
        if (separateLog == null) return null;
        return Volumes.isFixed(separateLog) ? separateLog.resolve(name) : Path.of(separateLog + "." + name);
    }

    /**
     * Moves the member's data to {@code quarantine-TIME/member}, unless a member is running on it. A separate
     * log gets {@code .quarantine-TIME} added to its name, or moves to {@code quarantine-TIME} inside a directory that
     * must stay.
     *
     * @return that quarantine, which is itself a data directory, or null if there was no data
     */
    public @Nullable Path setAside(Instant now) throws IOException {
        checkMovable();
        Path quarantine = null;
        if (disk.isDirectory(root) && disk.list(root).contains(DataLayout.MEMBER)) { // even a link that leads nowhere
            quarantine = unused(root.resolve(name(now)));
            disk.createDirectories(quarantine);
            disk.syncDirectory(root);
            move(member, quarantine.resolve(DataLayout.MEMBER));
            disk.syncDirectory(root);
        }
        if (separateLog != null && disk.exists(separateLog)) setLogAside(now);
        return quarantine;
    }

    /** Adds {@code .quarantine-TIME} to the name of one file or directory, and returns its new path. */
    public Path setAside(Path path, Instant now) throws IOException {
        Path aside = unused(Path.of(path + "." + name(now)));
        move(path, aside);
        return aside;
    }

    /** The last step of {@link #setAside(Instant)}, for a separate log that exists. Returns where it is now. */
    public Path setLogAside(Instant now) throws IOException {
        Path log = Check.present(separateLog);
        if (!Volumes.isFixed(log)) return setAside(log, now);
        Path aside = unused(log.resolve(name(now)));
        moveFiles(log, aside);
        return aside;
    }

    private static String name(Instant now) {
        return QUARANTINE + STAMP.format(now);
    }

    /** Puts a new {@code member} in place after {@link #setAside(Instant)}. A separate log must wait in {@code log}. */
    public void install(Path staged, Path log) throws IOException {
        if (separateLog != null && Volumes.isFixed(separateLog)) {
            moveFiles(log, separateLog);
            disk.deleteTree(log);
        } else if (separateLog != null) {
            move(log, separateLog);
        }
        move(staged, member);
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
