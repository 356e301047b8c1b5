package io.binnacle.archive.format;

import java.io.IOException;
import java.io.InputStream;

/** A stream that is read in blocks. */
abstract class BlockInput extends InputStream {

    /** Reads at least one byte, or returns -1 at the end. The length is positive. */
    abstract int readSome(byte[] to, int offset, int length) throws IOException;

    @Override
    public final int read(byte[] to, int offset, int length) throws IOException {
        return length == 0 ? 0 : readSome(to, offset, length);
    }

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return readSome(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
