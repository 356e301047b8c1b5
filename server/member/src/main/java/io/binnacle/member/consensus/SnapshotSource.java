package io.binnacle.member.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of a database as of one entry, held until closed. One thread at a time. */
public interface SnapshotSource extends AutoCloseable {

    /** The whole length in bytes. */
    long length();

    /** Fills the buffer from this offset on, as far as there are bytes. */
    void read(long offset, ByteBuffer target) throws IOException;

    /** Lets the database go on without it; a second time does nothing. */
    @Override
    void close();
}
