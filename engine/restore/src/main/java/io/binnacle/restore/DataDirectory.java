package io.binnacle.restore;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.MemberFiles;
import io.binnacle.io.RestoreIds;
import io.binnacle.io.WriteBehind;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member's data directory, as the place a restore ends in. */
public final class DataDirectory {
    private static final int COPY_BYTES = 1 << 20;
    /** Only damage leads beyond it, and it leaves room to raise the revision. */
    private static final long REVISION_MAX = 1L << 62;

    private final Disk disk;
    private final Path root;
    private final Path member;
    private final Path wal;
    private final Path work;
    private final Path staged;
    private final MemberFiles files;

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
        this.wal = Objects.requireNonNullElse(wal, this.root.resolve(DataLayout.WAL));
        this.work = this.root.resolve(DataLayout.RESTORE_WORK);
        this.staged = work.resolve(DataLayout.MEMBER);
        this.files = new MemberFiles(disk, root, wal);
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

    /** The revision that the stopped member has reached; 0 if it has no database, or one too damaged to tell. */
    public long revision() throws IOException {
        Path database = root.resolve(DataLayout.DATABASE);
        long revision = disk.exists(database) ? DatabaseFacts.revisionMax(database) : 0;
        return revision > REVISION_MAX ? 0 : revision;
    }

    /** The id of the stopped member's cluster; 0 if it has no log, or the log's beginning is damaged. */
    public long clusterId() throws IOException {
        try {
            Bytes metadata = WalReading.exists(disk, wal) ? WalReading.metadata(disk, wal) : null;
            return metadata == null
                    ? 0
                    : Metadata.parseFrom(metadata.asByteBuffer()).getClusterID();
        } catch (WalException | InvalidProtocolBufferException | ProtoFormatException damaged) {
            return 0;
        }
    }

    /** Creates the work directory and keeps other restores out until the result is closed. */
    public Closeable claim() throws IOException {
        files.checkMovable();
        disk.createDirectories(work);
        return lockWork();
    }

    /** The file that {@link #lockWork} locks, and creates if need be. */
    public Path workLock() {
        return work.resolve("lock");
    }

    /** Keeps restores out of a work directory that exists, until the result is closed. */
    public Closeable lockWork() throws IOException {
        DiskFile lock = disk.open(workLock(), Disk.Open.CREATE_OR_OPEN);
        if (lock.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE)) return lock::close;
        lock.close();
        throw new IOException("another restore is writing to " + root + ": wait for it or stop it");
    }

    /** Throws if a member is running on the directory, or if its files could not be replaced for another reason. */
    public void checkStopped() throws IOException {
        files.checkMovable();
    }

    /** Begins the new member's files afresh, and returns where its database is to be written. */
    public Path stageDatabase() throws IOException {
        disk.deleteTree(staged);
        disk.createDirectories(work.resolve(DataLayout.SNAP));
        return work.resolve(DataLayout.DATABASE);
    }

    /** Begins the new member's files with a copy of another's database, and tells the size of each piece. */
    public void stageCopy(Path database, LongConsumer progress) throws IOException {
        Path copy = stageDatabase();
        try (DiskFile from = disk.open(database, Disk.Open.READ);
                DiskFile to = disk.open(copy, Disk.Open.CREATE_NEW);
                DiskFile synced = disk.open(copy, Disk.Open.WRITE); // a handle's writes and syncs must not overlap
                WriteBehind syncs = new WriteBehind(synced::datasync, WriteBehind.LARGE_STEP_BYTES)) {
            ByteBuffer piece = ByteBuffer.allocate(COPY_BYTES);
            for (long at = 0; from.read(at, piece.clear()) > 0; at += piece.limit()) {
                to.write(at, piece.flip());
                syncs.wrote(piece.limit());
                progress.accept(piece.limit());
            }
        }
    }

    /** Names the restore in the staged files, if it has a name. */
    public void stage(Once once) throws IOException {
        if (once.isNamed()) new RestoreIds(disk, root).stage(once.id(), once.moment(), work);
    }

    /** Adds the named member's log to the staged database, and makes both durable. See {@link RestoredTerm}. */
    public void stageLog(InitialCluster cluster, String name, long term) throws IOException {
        try (DiskFile database = disk.open(work.resolve(DataLayout.DATABASE), Disk.Open.WRITE)) {
            database.sync();
        }
        Path log = stagedLog();
        disk.deleteTree(log);
        disk.createDirectories(Check.present(log.getParent()));
        new RestoredMember(cluster).writeLog(disk, name, term, log, work.resolve(DataLayout.SNAP));
        keepOwner(staged);
        keepOwner(log);
        disk.syncDirectory(staged);
    }

    private Path stagedLog() throws IOException {
        return Objects.requireNonNullElse(files.nearLog(DataLayout.RESTORE_WORK), work.resolve(DataLayout.WAL));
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
        files.install(staged, stagedLog());
        disk.deleteTree(work);
        return old;
    }

    /** See {@link MemberFiles#setAside(Instant)}. */
    public @Nullable Path setAside(Instant now) throws IOException {
        return files.setAside(now);
    }
}
