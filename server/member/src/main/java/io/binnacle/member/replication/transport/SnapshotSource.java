package io.binnacle.member.replication.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of a database as of one entry, pinned until closed. Use from one thread at a time. */
public interface SnapshotSource extends AutoCloseable {

    long length();

    /** Reads from the offset until the buffer is full or the data ends. */
    void read(long offset, ByteBuffer target) throws IOException;

    /** Unpins the database. Idempotent. */
    @Override
    void close();
}
