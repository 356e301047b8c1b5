package io.binnacle.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * An open file with positional reads and writes. Any thread may read; only one thread at a time may write, truncate or
 * sync.
 */
public interface DiskFile extends AutoCloseable {

    /** The lock types for {@link #tryLock}. Locks are released by {@link #close()}. */
    enum Lock {
        /** {@code fcntl(F_OFD_SETLK)}, exclusive, on the whole file: the lock etcd holds on log segments. */
        OFD_EXCLUSIVE,
        /** {@code flock(LOCK_EX)}: the lock bbolt holds when writing. */
        FLOCK_EXCLUSIVE,
        /** {@code flock(LOCK_SH)}: the lock bbolt holds in read-only mode. */
        FLOCK_SHARED
    }

    /** The path used to open the file. */
    Path path();

    /** Length in bytes. */
    long size() throws IOException;

    /**
     * Reads from {@code position} until the buffer is full or the file ends.
     *
     * @return bytes read, 0 at or past the end
     */
    int read(long position, ByteBuffer target) throws IOException;

    /** Writes the buffer's remaining bytes, growing the file as needed. Not durable until synced. */
    void write(long position, ByteBuffer source) throws IOException;

    /** Writes zeros that are no content, and so do not count as written bytes. */
    default void zero(long position, int length) throws IOException {
        write(position, ByteBuffer.allocate(length));
    }

    /**
     * {@code fdatasync}: makes the contents and length durable. A failure is unrecoverable, since the kernel may have
     * dropped pages.
     */
    void datasync() throws IOException;

    /** {@code fsync}. */
    void sync() throws IOException;

    /** Sets the length, truncating the file or extending it with zeros. */
    void truncate(long length) throws IOException;

    /** Reserves space up to {@code length} ({@code fallocate}), extending the file with zeros if it is shorter. */
    void allocate(long length) throws IOException;

    /**
     * Acquires a lock without blocking; returns false if a conflicting lock is held. An exclusive lock needs a file
     * that is open for writing. Without native calls, all three types are record locks ({@code F_SETLK} on Unix).
     */
    boolean tryLock(Lock lock) throws IOException;

    /** Opens this file's pages for reading. The source must be closed before the file. */
    PageSource pages() throws IOException;

    /** Closes the file and releases its locks; a second call does nothing. */
    @Override
    void close() throws IOException;
}
