package io.binnacle.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** The part of a {@link SystemFile} that depends on the system. Closed once. */
interface FileHandle extends Closeable {

    /** For positional reads and writes only. */
    FileChannel channel() throws IOException;

    /** Reserves blocks up to this length, extending the file; returns false if that is not supported. */
    boolean allocate(long length) throws IOException;

    /** See {@link DiskFile#tryLock}. */
    boolean tryLock(DiskFile.Lock lock) throws IOException;

    /** Maps the file; returns null if that is not supported. */
    @Nullable
    PageSource map(DiskFile file, long reserveBytes) throws IOException;
}
