package io.binnacle.restore;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Lends a replay's file to a restore, which changes it under a second name. The replay's state stays pinned meanwhile,
 * so none of its pages is overwritten, and its meta pages are all that it takes to get it back after a kill.
 *
 * <ol>
 *   <li>Link the file to its second name.
 *   <li>Save the transaction's id and the meta pages in {@code FILE.meta}.
 *   <li>Rename the file to {@code FILE.lent}, so that nothing takes it for a replay's. Only then may it change.
 *   <li>Delete both for good, before a member can start on the file.
 * </ol>
 */
public final class Loan {
    private static final Disk DISK = BoltAccess.DISK;

    /** The id and two of the largest pages. */
    private static final int META_BYTES_MAX = Long.BYTES + (128 << 10);

    private Loan() {}

    /**
     * Returns false, having changed nothing, if the file already has a second name, or cannot have this one, as on
     * another volume.
     */
    static boolean begin(Database replayed, Path name) throws IOException {
        Path file = replayed.path().toAbsolutePath();
        if (!hasOneName(file)) return false;
        try {
            DISK.link(file, name);
        } catch (IOException unlinkable) {
            return false;
        }
        ByteBuffer meta = ByteBuffer.allocate(Long.BYTES + 2 * replayed.file().pageSize());
        replayed.state().copyTo(0, meta.putLong(replayed.state().txid()));
        DISK.write(metaOf(file), Bytes.of(meta.array()));
        syncName(file);
        DISK.rename(file, lent(file));
        syncName(file);
        return true;
    }

    /** Whether a replay's file has been lent. */
    public static boolean isOpen(Database replayed) throws IOException {
        return DISK.exists(lent(replayed.path()));
    }

    /** Leaves the file to its borrower, by deleting the directory that the replay is in, at any depth. */
    static void end(Path directory) throws IOException {
        DISK.deleteTree(directory);
        syncName(directory);
    }

    /**
     * Puts a file that was lent back in its place, as it was. One that still has another name is left alone. So is one
     * with more than one commit since, as a member may have run on it and overwritten the replay's pages.
     */
    public static void recall(Path file) throws IOException {
        if (!DISK.exists(lent(file)) || !DISK.exists(metaOf(file))) return;
        ByteBuffer meta = DISK.read(metaOf(file), META_BYTES_MAX).asByteBuffer();
        if (!hasOneName(lent(file)) || !isAtMostAt(lent(file), meta.getLong() + 1)) return;
        try (DiskFile database = DISK.open(lent(file), Disk.Open.WRITE)) {
            database.write(0, meta);
            database.sync();
        }
        DISK.rename(lent(file), file);
        syncName(file);
    }

    private static boolean hasOneName(Path file) throws IOException {
        return Files.getAttribute(file, "unix:nlink").equals(1);
    }

    private static boolean isAtMostAt(Path file, long txid) {
        try (BoltFile database =
                BoltFile.openToLoad(DISK, file, BoltOptions.defaults().withReadOnly(true))) {
            return database.txid() <= txid;
        } catch (BoltException lockedOrUnreadable) {
            return false;
        }
    }

    private static Path lent(Path file) {
        return Path.of(file + ".lent");
    }

    private static Path metaOf(Path file) {
        return Path.of(file + ".meta");
    }

    private static void syncName(Path file) throws IOException {
        DISK.syncDirectory(Check.present(file.toAbsolutePath().getParent()));
    }
}
