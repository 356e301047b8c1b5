package io.binnacle.archive.format;

import io.binnacle.base.Digests;
import io.binnacle.objects.BulkOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;

/** Counts and hashes what passes through. Closing it leaves the target open. */
public final class HashedOutput extends BulkOutput {
    private final OutputStream out;
    private final MessageDigest digest = Digests.sha256();
    private long bytes;

    public HashedOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    protected int writeSome(byte[] from, int offset, int length) throws IOException {
        out.write(from, offset, length);
        digest.update(from, offset, length);
        bytes += length;
        return length;
    }

    public long bytes() {
        return bytes;
    }

    /** The hash of all bytes. Call it once. */
    public Sha256 finish() {
        return Sha256.finish(digest);
    }
}
