package io.binnacle.etcd.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log's file, which other programs may rename, delete or truncate at any moment. Lines count as written once
 * the file at the path has them, and each new file begins with a heading. One thread owns it.
 */
final class AuditFile implements LineOutput {
    private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);

    private static final int WRITES_MAX = 3;

    private final Path path;
    private final RotatingFile file;
    private final Supplier<byte[]> heading;
    private final Runnable reopened;

    /** How long the file is at least; 0 until it has its heading. */
    private long writtenBytes;

    /** What tells the file from another one at its path; null on Windows. */
    private @Nullable Object key;

    AuditFile(Path path, LogRotation rotation, Supplier<byte[]> heading, Runnable reopened) throws IOException {
        this.path = path;
        this.file = RotatingFile.open(path, rotation);
        this.heading = heading;
        this.reopened = reopened;
    }

    /** Lines that meet a rotation are written again, since it may have missed them. Readers show an entry once. */
    @Override
    public void write(byte[] lines) throws IOException {
        for (int writes = 0; writes < WRITES_MAX; writes++) {
            if (writtenBytes > 0 && !isInPlace()) reopen();
            append(lines);
            if (isInPlace()) return;
        }
        throw new IOException("another program keeps replacing or truncating the file");
    }

    private void reopen() throws IOException {
        file.reopen();
        writtenBytes = 0;
        reopened.run();
        LOG.atInfo()
                .addKeyValue("path", path)
                .log("reopened the audit log, which another program has moved, deleted or truncated");
    }

    private void append(byte[] lines) throws IOException {
        if (writtenBytes > 0 && !file.isFullFor(lines.length)) {
            file.write(lines);
            writtenBytes += lines.length;
            return;
        }
        writtenBytes = 0;
        byte[] first = heading.get();
        byte[] both = ByteBuffer.allocate(first.length + lines.length)
                .put(first)
                .put(lines)
                .array();
        file.write(both);
        writtenBytes = both.length;
        BasicFileAttributes found = atPath();
        key = found == null ? null : found.fileKey(); // if that is a successor already, it is too short
    }

    /** A pipe or a device has no length. */
    private boolean isInPlace() throws IOException {
        BasicFileAttributes found = atPath();
        return found != null
                && Objects.equals(found.fileKey(), key)
                && (found.isOther() || found.size() >= writtenBytes);
    }

    private @Nullable BasicFileAttributes atPath() throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class);
        } catch (NoSuchFileException gone) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
