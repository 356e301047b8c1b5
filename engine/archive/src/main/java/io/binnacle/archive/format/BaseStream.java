package io.binnacle.archive.format;

import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import io.binnacle.base.text.LongWork;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Consumer;

/** The content of a base: a bbolt file followed by its SHA-256, as etcd's Snapshot call sends it. */
public final class BaseStream {

    /** A database is a multiple of this, which is how a trailer is recognized. */
    private static final int SECTOR_BYTES = 512;

    /** Takes a database block by block. */
    @FunctionalInterface
    public interface Sink {
        void write(byte[] block, int length) throws IOException;
    }

    private BaseStream() {}

    /** Compresses a file into {@code out} and closes that. An existing trailer is checked; otherwise one is added. */
    public static void pack(Path file, boolean hasTrailer, Codec codec, OutputStream out, Consumer<String> notes)
            throws IOException {
        LongWork work = new LongWork(System::nanoTime, text -> notes.accept("still storing the snapshot: " + text));
        long left = Files.size(file) - (hasTrailer ? Sha256.BYTES : 0);
        if (left <= 0 || left % SECTOR_BYTES != 0) throw new IOException("the snapshot " + file + " is incomplete");
        try (InputStream in = Files.newInputStream(file);
                OutputStream packed = codec.compress(out)) {
            HashedOutput database = new HashedOutput(packed);
            byte[] block = new byte[Codec.BUFFER_BYTES];
            while (left > 0) {
                int read = in.read(block, 0, (int) Math.min(block.length, left));
                if (read < 0) throw new IOException("the snapshot " + file + " shrank while it was read");
                database.write(block, 0, read);
                left -= read;
                work.reached(database.bytes(), database.bytes() + left);
            }
            byte[] trailer = database.finish().encoded().toByteArray();
            if (hasTrailer && !Arrays.equals(trailer, in.readNBytes(Sha256.BYTES))) {
                throw new IOException("the snapshot " + file + " does not match its SHA-256");
            }
            packed.write(trailer);
        }
    }

    /** Writes the database without its trailer, which may be absent or wrong only if the check is skipped. */
    public static void unpack(Unpacker in, boolean skipHashCheck, Sink out) throws IOException {
        MessageDigest digest = Digests.sha256();
        ReadAheadStream.Source hashing = block -> {
            int read = in.read(block, 0, block.length);
            if (!skipHashCheck) digest.update(block, 0, read - read % SECTOR_BYTES);
            return read;
        };
        byte[] block = new byte[ReadAheadStream.BLOCK_BYTES];
        long bytes = 0;
        int read;
        try (ReadAheadStream hashed = new ReadAheadStream("hash", hashing, () -> {})) {
            do {
                read = hashed.readNBytes(block, 0, block.length);
                out.write(block, read - read % SECTOR_BYTES);
                bytes += read;
            } while (read == block.length);
        }
        int rest = read % SECTOR_BYTES;
        if (bytes == rest || (rest != 0 && rest != Sha256.BYTES)) {
            throw in.damaged("a snapshot cannot have " + bytes + " bytes");
        }
        if (skipHashCheck) return;
        if (rest == 0) throw in.damaged("it has no SHA-256; for a plain copy of a database, skip the hash check");
        if (!Bytes.of(digest.digest()).equals(Bytes.of(block, read - rest, rest))) {
            throw in.damaged("its content does not match its SHA-256");
        }
    }
}
