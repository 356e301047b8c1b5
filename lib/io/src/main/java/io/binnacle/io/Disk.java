package io.binnacle.io;

import io.binnacle.base.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The files and directories of one member. Paths are absolute. Every failure is an {@link IOException} that names the
 * path and the operation. Thread-safe; each {@link DiskFile} has its own threading rules.
 *
 * <p>Nothing is durable until it is synced: file contents by {@link DiskFile#datasync()}, and a file's existence and
 * name by {@link #syncDirectory(Path)}.
 */
public interface Disk {

    /** How {@link #open} treats existing and missing files. */
    enum Open {
        /** Must exist; opened read-only. */
        READ,
        /** Must exist. */
        WRITE,
        /** Must not exist; created empty with mode 0600. */
        CREATE_NEW,
        /** Opened as it is, or created empty with mode 0600. */
        CREATE_OR_OPEN,
        /** Truncated, or created empty with mode 0600. */
        CREATE_OR_TRUNCATE
    }

    /**
     * Opens a file.
     *
     * @throws java.nio.file.NoSuchFileException if it must exist and does not
     * @throws java.nio.file.FileAlreadyExistsException if it must not exist and does
     */
    DiskFile open(Path path, Open how) throws IOException;

    /** The content of a small file, or its first {@code bytesMax} bytes. */
    default Bytes read(Path path, int bytesMax) throws IOException {
        try (DiskFile file = open(path, Open.READ)) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(file.size(), bytesMax));
            file.read(0, buffer);
            return Bytes.copyOf(buffer.flip());
        }
    }

    /** Writes a small file and syncs it, but not its name. A crash may cut it short. */
    default void write(Path path, Bytes content) throws IOException {
        try (DiskFile file = open(path, Open.CREATE_OR_TRUNCATE)) {
            file.write(0, content.asByteBuffer());
            file.sync();
        }
    }

    boolean exists(Path path) throws IOException;

    boolean isDirectory(Path path) throws IOException;

    /** Length of a file in bytes. */
    long size(Path path) throws IOException;

    /** A key that uniquely identifies the file among all existing or open files, regardless of its name. */
    Object fileKey(Path path) throws IOException;

    /**
     * When the file was created, which a copy does not inherit; good only for comparing. A file system that does not
     * record it gives the time of the last change.
     */
    long createdNanos(Path path) throws IOException;

    /** How much more this process may write to the file system of a path. */
    default long usableBytes(Path path) throws IOException {
        return Long.MAX_VALUE;
    }

    /** Names in a directory, sorted by their bytes. */
    List<String> list(Path directory) throws IOException;

    /** Creates a directory and any missing parents with mode 0700. Existing directories are left unchanged. */
    void createDirectories(Path directory) throws IOException;

    /** Sets the permission bits of a file or directory to {@code mode}, such as {@code 0644}. */
    void chmod(Path path, int mode) throws IOException;

    /** Renames within one file system, replacing a target file atomically. */
    void rename(Path from, Path to) throws IOException;

    /** Gives a file a second name, which must not exist. Fails where the file system has no hard links. */
    default void link(Path file, Path name) throws IOException {
        throw new IOException("link " + file + ": Operation not supported");
    }

    /** Removes a file or an empty directory. */
    void delete(Path path) throws IOException;

    /** Removes a directory recursively. A missing directory is not an error. */
    void deleteTree(Path directory) throws IOException;

    /** Makes creations, renames and removals in a directory durable. */
    void syncDirectory(Path directory) throws IOException;
}
