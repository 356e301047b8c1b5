package io.binnacle.archive.format;

import io.binnacle.base.Digests;
import io.binnacle.objects.BulkInput;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stored object through its layers and checks each. A fault in the bytes becomes a {@link DamagedObject}, while
 * a failed transfer stays what it is. Not thread-safe.
 */
public final class Unpacker implements Closeable {
    private final ObjectName name;
    private final @Nullable Sha256 expected;
    private final InputStream source;
    private final MessageDigest digest = Digests.sha256();
    private final InputStream stored;
    private InputStream top;
    private long storedBytes;
    private boolean checked;

    /** Kept because decompressors wrap or swallow what their source throws. */
    private @Nullable IOException transferFailure;

    /**
     * Takes over the stream of stored bytes.
     *
     * @param expected their hash, if it is known
     * @param progress told the size of each block read
     */
    public Unpacker(ObjectName name, @Nullable Sha256 expected, InputStream source, LongConsumer progress) {
        this.name = name;
        this.expected = expected;
        this.source = source;
        stored = new BulkInput() {
            @Override
            protected int readSome(byte[] to, int offset, int length) throws IOException {
                int read = transfer(to, offset, length);
                if (read > 0) progress.accept(read);
                return read;
            }
        };
        top = stored;
    }

    private int transfer(byte[] to, int offset, int length) throws IOException {
        try {
            int read = source.read(to, offset, length);
            if (read > 0) storedBytes += read;
            if (read > 0 && expected != null) digest.update(to, offset, read);
            return read;
        } catch (IOException failed) {
            transferFailure = failed;
            throw failed;
        }
    }

    /** Removes the encryption, if any, from what is read. */
    public Unpacker decrypt(Keyring.Source keys) throws IOException {
        if (name.encrypted()) top = Encryption.decrypt(top, name, keys.keys());
        return this;
    }

    /** Removes the compression from what is read. Follows {@link #decrypt}. */
    public Unpacker expand() throws IOException {
        Codec codec = name.codec();
        if (codec == null) throw damaged("its suffix names no known compression");
        codec.load();
        try {
            top = codec.expand(top);
        } catch (IOException failed) {
            throw blame(failed);
        }
        return this;
    }

    /**
     * Moves the layers so far to a thread with this name, which also tells the progress. Use and close the result in
     * place of this.
     */
    public Unpacker ahead(String thread) {
        return new Unpacker(
                name, null, new ReadAheadStream(thread, block -> read(block, 0, block.length), this), unused -> {});
    }

    /** Fills the range unless the object ends first, in which case the stored bytes have been checked. */
    int read(byte[] to, int offset, int length) throws IOException {
        if (checked) return 0;
        int read;
        try {
            read = top.readNBytes(to, offset, length);
        } catch (IOException failed) {
            throw blame(failed);
        }
        if (transferFailure != null) throw transferFailure;
        if (read < length) {
            if (stored.read() >= 0) throw damaged("bytes follow its end");
            if (expected != null && !expected.equals(Sha256.finish(digest))) {
                throw damaged("its SHA-256 differs from the journal's");
            }
            checked = true;
        }
        return read;
    }

    public void transferTo(OutputStream out) throws IOException {
        byte[] block = new byte[Codec.BUFFER_BYTES];
        for (int read; (read = read(block, 0, block.length)) > 0; ) out.write(block, 0, read);
    }

    private IOException blame(IOException failed) {
        if (transferFailure != null) return transferFailure;
        String flaw = failed instanceof EOFException ? "it is cut short" : failed.getMessage();
        return new DamagedObject(name.path(), flaw + " (within the first " + storedBytes + " bytes)", failed);
    }

    ObjectName name() {
        return name;
    }

    DamagedObject damaged(String flaw) {
        return new DamagedObject(name.path(), flaw, null);
    }

    @Override
    public void close() throws IOException {
        try (source) {
            top.close();
        }
    }
}
