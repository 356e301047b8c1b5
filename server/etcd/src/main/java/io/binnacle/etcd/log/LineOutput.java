package io.binnacle.etcd.log;

import java.io.Closeable;
import java.io.IOException;

/** Where lines end up. A write that fails loses its line; the next one may go well. One thread writes and closes. */
interface LineOutput extends Closeable {

    /** Writes one line with its line break; may take as long as the reader does. */
    void write(byte[] line) throws IOException;

    @Override
    default void close() throws IOException {}
}
