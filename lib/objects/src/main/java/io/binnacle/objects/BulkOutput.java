package io.binnacle.objects;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;

/** A stream that is written in blocks. Closing it has no effect. */
public abstract class BulkOutput extends OutputStream {

    /** Writes a first part of the bytes and returns its length. */
    protected abstract int writeSome(byte[] bytes, int offset, int length) throws IOException;

    @Override
    public final void write(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        int done = 0;
        while (done < length) done += writeSome(bytes, offset + done, length - done);
    }

    @Override
    public final void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }
}
