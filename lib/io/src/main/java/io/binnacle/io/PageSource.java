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

    /** The {@link #period} of a source whose buffers never change, while any read may come from the disk. */
    int COPIES = 0;

    /**
     * Returns the bytes [offset, offset + length) as a little-endian buffer. It may be shared, so the caller reads by
     * index and changes nothing. It must not outlive the pin it was obtained under, or be used after {@link #close()}.
     *
     * @throws IOException if the range is outside the committed length, or on a disk error
     */
    ByteBuffer read(long offset, long length) throws IOException;

    /**
     * The kernel can drop a mapped page and read it again without notice, even under a buffer that is held. So a check
     * of its bytes holds only until this number changes.
     */
    default int period() {
        return COPIES;
    }

    /** Like {@link #read}, for a range that was read in this {@link #period}, and is taken to be in memory. */
    default ByteBuffer readAgain(long offset, long length) throws IOException {
        return read(offset, length);
    }

    /** The limit for {@link #read}, in bytes. */
    long committedLength();

    /** Sets the committed length; the file must be at least that long. Called by the file's single writer. */
    void committedLength(long length) throws IOException;

    /** Reads for one thread, under one pin. */
    @FunctionalInterface
    interface Reader {
        /** See {@link PageSource#read}. */
        ByteBuffer read(long offset, long length) throws IOException;
    }

    /** A reader for a pass over much of the file. Each of its buffers is valid only until its next read. */
    default Reader passing() {
        return this::read;
    }

    /** Fills the buffer from {@code offset} on. For a caller that reads much of the file once, in order. */
    default void copy(long offset, ByteBuffer target) throws IOException {
        int length = target.remaining();
        target.put(target.position(), read(offset, length), 0, length).position(target.limit());
    }

    /**
     * Hints that subsequent reads are random, so read-ahead is not worthwhile. Until this is called the OS may read
     * ahead, which helps callers that start by scanning the whole file.
     */
    default void scattered() {}

    /** Whether {@link #read} would find the range in memory. True if that cannot be told. Never waits for the disk. */
    default boolean isCached(long offset, long length) {
        return true;
    }

    /** Whether some range was lately found not to be in memory. */
    default boolean isCold() {
        return false;
    }

    /** Has the OS begin to read a range. Only a hint. */
    default void prefetch(long offset, long length) {}

    /** Has the OS drop a range from memory. Only a hint; buffers from {@link #read} stay valid. */
    default void evict(long offset, long length) {}

    @Override
    void close() throws IOException;
}
