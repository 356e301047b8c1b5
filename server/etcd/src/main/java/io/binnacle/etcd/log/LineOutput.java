package io.binnacle.etcd.log;

import java.io.Closeable;
import java.io.IOException;

/**
 * A destination for log lines. A failed write loses its line, but later writes may succeed. Written and closed by a
 * single thread.
 */
interface LineOutput extends Closeable {

    /** Writes one line, including its line break. May block on a slow reader. */
    void write(byte[] line) throws IOException;

    @Override
    default void close() throws IOException {}
}
