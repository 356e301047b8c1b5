package io.binnacle.archive.format;

import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;

/** Counts and hashes what passes through. Closing it leaves the target open. */
public final class HashedOutput extends OutputStream {
    private final OutputStream out;
    private final MessageDigest digest = Sha256.digest();
    private long bytes;

    public HashedOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        out.write(from, offset, length);
        digest.update(from, offset, length);
        bytes += length;
    }

    public long bytes() {
        return bytes;
    }

    /** The hash of all bytes. Call it once. */
    public Sha256 finish() {
        return Sha256.finish(digest);
    }
}
