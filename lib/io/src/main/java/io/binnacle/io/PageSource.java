package io.binnacle.io;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Read access to ranges of a file as memory, either mapped or through a bounded cache of positional reads.
 *
 * <p>Every access is checked against the committed length. The writer raises that length after a sync and lowers it
 * only when no reader can reach past the new end, so truncation never causes a fault inside a mapping. Any thread may
 * read.
 */
public interface PageSource extends AutoCloseable {

    /**
     * Returns the bytes [offset, offset + length) as a little-endian buffer. It may be shared, so the caller reads by
     * index and changes nothing. It must not outlive the pin it was obtained under, or be used after {@link #close()}.
     *
     * @throws IOException if the range is outside the committed length, or on a disk error
     */
    ByteBuffer read(long offset, long length) throws IOException;

    /** The limit for {@link #read}, in bytes. */
    long committedLength();

    /** Sets the committed length; the file must be at least that long. Called by the file's single writer. */
    void committedLength(long length) throws IOException;

    /**
     * Hints that subsequent reads are random, so read-ahead is not worthwhile. Until this is called the OS may read
     * ahead, which helps callers that start by scanning the whole file.
     */
    default void scattered() {}

    @Override
    void close() throws IOException;
}
