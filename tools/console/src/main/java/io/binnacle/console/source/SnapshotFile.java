package io.binnacle.console.source;

import io.binnacle.restore.Database;
import io.binnacle.toolkit.store.Scratch;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** An open snapshot. A gzipped or zipped one is unpacked into a directory that ends with this object. */
record SnapshotFile(Path plain, Database database, FileStore store, Scratch directory) implements Closeable {
    private static final int READ_BYTES = 64 << 10;

    static SnapshotFile open(Path file, Path scratch, ProgressMeter progress) throws IOException {
        Scratch directory = Scratch.in(scratch);
        try {
            Path plain = unpack(file, directory.path(), progress);
            Database database = Database.open(plain);
            return new SnapshotFile(
                    plain, database, new FileStore(database, database::leaseTtl, directory.path()), directory);
        } catch (IOException | RuntimeException failure) {
            directory.close();
            throw failure;
        }
    }

    /** Takes at most half of the free space, since a member may share the disk. */
    private static Path unpack(Path file, Path directory, ProgressMeter progress) throws IOException {
        try (InputStream packed = new BufferedInputStream(Files.newInputStream(file), READ_BYTES);
                InputStream in = unpacking(packed)) {
            if (in == null) return file;
            Path plain = directory.resolve(file.getFileName() + ".db");
            long room = Files.getFileStore(directory).getUsableSpace() / 2;
            try (OutputStream out = Files.newOutputStream(plain)) {
                long done = 0;
                for (byte[] part = in.readNBytes(READ_BYTES); part.length > 0; part = in.readNBytes(READ_BYTES)) {
                    done += part.length;
                    progress.set(done, 0);
                    if (done > room)
                        throw new IOException("no room to unpack it: give another --snapstore-temp-directory");
                    out.write(part);
                }
            }
            return plain;
        }
    }

    private static @Nullable InputStream unpacking(InputStream in) throws IOException {
        in.mark(2);
        int magic = in.read() | in.read() << 8;
        in.reset();
        if (magic == GZIPInputStream.GZIP_MAGIC) return new GZIPInputStream(in, READ_BYTES);
        if (magic != ('P' | 'K' << 8)) return null;
        ZipInputStream zip = new ZipInputStream(in);
        zip.getNextEntry();
        return zip;
    }

    @Override
    public void close() throws IOException {
        try (directory) {
            store.close();
        }
    }
}
