package io.binnacle.io;

/** How a {@link SystemDisk} accesses pages; docs/adr/0006-pages.md explains why there are two ways. */
public sealed interface PageAccess {

    /**
     * Maps the file into {@code reserveBytes} of address space in total, or its own length if that is more. Less is
     * reserved if the system refuses. The file is remapped when it outgrows the mapping.
     */
    record Mapped(long reserveBytes) implements PageAccess {
        public Mapped {
            if (reserveBytes < 0) throw new IllegalArgumentException("reserveBytes " + reserveBytes);
        }
    }

    /**
     * Uses positional reads, caching at most {@code cacheBytes} of heap per open file in blocks of {@code blockBytes}.
     */
    record Positional(long cacheBytes, int blockBytes) implements PageAccess {
        /** Validates the sizes: the block size must be a power of two and at least 512 bytes. */
        public Positional {
            if (blockBytes < 512 || Integer.bitCount(blockBytes) != 1) {
                throw new IllegalArgumentException("blockBytes " + blockBytes);
            }
            if (cacheBytes < blockBytes) throw new IllegalArgumentException("cacheBytes " + cacheBytes);
        }
    }

    /** Enough address space for etcd's initial mapping (10 GiB) plus some growth; it uses no memory. */
    PageAccess DEFAULT = new Mapped(16L << 30);
}
