package io.binnacle.io.sim;

import java.nio.file.Path;

/**
 * An operation about to be performed on a {@link SimDisk}.
 *
 * @param number the sequence number across all kinds of operation, starting at 1
 * @param position the byte offset for reads and writes, the new length for truncations and allocations, otherwise 0
 * @param length the number of bytes to read or write, otherwise 0
 */
public record DiskOperation(long number, Kind kind, Path path, long position, long length) {

    /** The kinds of operation that faults can target. */
    public enum Kind {
        /** Opening an existing file. */
        OPEN,
        /** Creating a file or directory. */
        CREATE,
        /** A positional read. */
        READ,
        /** An access through a page source. */
        PAGE_READ,
        /** A positional write. */
        WRITE,
        TRUNCATE,
        /** A reservation of space. */
        ALLOCATE,
        /** {@code fdatasync} or {@code fsync} of a file. */
        SYNC,
        /** {@code fsync} of a directory. */
        SYNC_DIRECTORY,
        /** A rename; the path is the old name. */
        RENAME,
        DELETE;

        /** Whether the operation changes the disk or makes a change durable: the points at which a crash matters. */
        public boolean mutates() {
            return this != OPEN && this != READ && this != PAGE_READ;
        }
    }
}
