package io.binnacle.member.state.health;

import io.binnacle.base.Bytes;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.member.state.config.MemberSetup;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A fact about the database that must outlast the process: a small file that etcd does not read. Thread-safe. */
public final class DatabaseMark {

    private static final int BYTES_MAX = 4096;

    private final Disk disk;
    private final Path directory;
    private final Path path;

    private DatabaseMark(Disk disk, MemberSetup setup, String name) {
        this.disk = disk;
        this.directory = setup.storage().dataDir().resolve(DataLayout.MEMBER);
        this.path = directory.resolve(name);
    }

    /** The running member has given up its damaged database, and wants a stand-in. The text says why. */
    public static DatabaseMark unreadable(Disk disk, MemberSetup setup) {
        return new DatabaseMark(disk, setup, "db-unreadable");
    }

    /** The database came from a leader, and no majority has confirmed it since. */
    public static DatabaseMark secondHand(Disk disk, MemberSetup setup) {
        return new DatabaseMark(disk, setup, "db-second-hand");
    }

    /** {@link DataLayout#FETCHED} is whole and confirmed, and the log on disk reaches its index, which is the text. */
    public static DatabaseMark fetched(Disk disk, MemberSetup setup) {
        return new DatabaseMark(disk, setup, "db-fetched");
    }

    /** The text, which a crash may have cut short; null if the mark is not set. */
    public @Nullable String read() throws IOException {
        return disk.exists(path) ? disk.read(path, BYTES_MAX).toUtf8() : null;
    }

    /** Sets the mark durably. */
    public void set(String text) throws IOException {
        disk.write(path, Bytes.utf8(text));
        disk.syncDirectory(directory);
    }

    /** Removes the mark durably, if it is set. */
    public void clear() throws IOException {
        if (!disk.exists(path)) return;
        disk.delete(path);
        disk.syncDirectory(directory);
    }
}
