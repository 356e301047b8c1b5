package io.binnacle.etcdutl;

import io.binnacle.base.Digests;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.OrderedTasks;
import io.binnacle.io.WriteBehind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.StringJoiner;

/**
 * A file from {@code snapshot save}, which is a database followed by its SHA-256, or a plain database with no checksum.
 */
record SnapshotFile(FileChannel file, String name, long bytes) implements AutoCloseable {
    private static final int SUM_BYTES = 32;
    /** A database consists of whole pages, so only a checksum leaves a remainder modulo this size. */
    private static final int BLOCK_BYTES = 512;

    private static final int COPY_BYTES = 1 << 20;

    static SnapshotFile open(Invocation call, String name) throws CommandFailure, IOException {
        Path path = call.console().file(name);
        FileChannel file;
        try {
            file = FileChannel.open(path);
        } catch (NoSuchFileException e) {
            throw CommandFailure.of(1, "open " + name + ": no such file or directory");
        }
        return new SnapshotFile(file, name, file.size());
    }

    private boolean hasSum() {
        return bytes % BLOCK_BYTES == SUM_BYTES;
    }

    /** The database size in bytes. */
    long contentBytes() {
        return hasSum() ? bytes - SUM_BYTES : bytes;
    }

    /** Rejects a file that cannot be a snapshot, before anything is created. */
    void check(boolean skipSum) throws CommandFailure {
        if (bytes < SUM_BYTES) throw CommandFailure.of(1, "seek " + name + ": invalid argument");
        if (!hasSum() && !skipSum) throw CommandFailure.of(1, "snapshot missing hash but --skip-hash-check=false");
    }

    /** Copies the database in bounded chunks and verifies its checksum. The copy is durable on return. */
    void copyTo(Disk disk, Path target, boolean skipSum, ProgressBar progress) throws IOException, CommandFailure {
        boolean compared = hasSum() && !skipSum;
        MessageDigest digest = Digests.sha256();
        try (DiskFile copy = disk.open(target, Disk.Open.CREATE_NEW);
                DiskFile synced = disk.open(target, Disk.Open.WRITE); // one DiskFile must not sync and write at once
                WriteBehind syncs = new WriteBehind(synced::datasync, WriteBehind.LARGE_STEP_BYTES);
                OrderedTasks<ByteBuffer> sums = new OrderedTasks<>("sum", 1)) {
            ByteBuffer piece = ByteBuffer.allocate(COPY_BYTES);
            ByteBuffer summed = ByteBuffer.allocate(COPY_BYTES);
            long content = contentBytes();
            for (long at = 0; at < content; ) {
                piece.clear().limit((int) Math.min(COPY_BYTES, content - at));
                int read = file.read(piece, at);
                if (read < 0) throw new IOException(name + " shrank while being read");
                piece.flip();
                if (compared) {
                    ByteBuffer bytes = piece.duplicate();
                    if (sums.pending() > 0) sums.next(); // the other buffer is then free
                    sums.submit(() -> {
                        digest.update(bytes);
                        return bytes;
                    });
                }
                copy.write(at, piece);
                at += read;
                progress.add(read);
                syncs.wrote(read);
                ByteBuffer next = summed;
                summed = piece;
                piece = next;
            }
            if (sums.pending() > 0) sums.next();
            if (compared) compare(digest.digest());
            copy.sync();
        }
    }

    private void compare(byte[] got) throws IOException, CommandFailure {
        ByteBuffer sum = ByteBuffer.allocate(SUM_BYTES);
        for (int read = 0; sum.hasRemaining() && read >= 0; ) { // reads may be short
            read = file.read(sum, contentBytes() + sum.position());
        }
        if (!Arrays.equals(sum.array(), got)) {
            throw CommandFailure.of(1, "expected sha256 " + decimals(sum.array()) + ", got " + decimals(got));
        }
    }

    private static String decimals(byte[] sum) {
        StringJoiner text = new StringJoiner(" ", "[", "]");
        for (byte b : sum) text.add(Integer.toString(b & 0xff));
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
