package io.binnacle.prove.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Damages a member's files. */
public final class MemberDamage {
    private MemberDamage() {}

    public static Path database(Path dataDir) {
        return dataDir.resolve("member/snap/db");
    }

    public static Path log(Path dataDir) {
        return dataDir.resolve("member/wal/0000000000000000-0000000000000000.wal");
    }

    /** Flips a bit in the peer URL of the first entry, which every log has. */
    public static void flipLogBit(Path dataDir) throws IOException {
        flipBitOf(log(dataDir), "http://");
    }

    public static void flipBitOf(Path file, String text) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            flip(file, new String(in.readNBytes(1 << 20), StandardCharsets.ISO_8859_1).indexOf(text), 1);
        }
    }

    /** Flips the bits of the mask in one byte. */
    public static void flip(Path file, long position, int mask) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(position);
            int old = open.read();
            open.seek(position);
            open.write(old ^ mask);
        }
    }

    /** Overwrites the headers of the leaf pages whose first key has the length of a revision. */
    public static void overwriteLeafHeader(Path dataDir) throws IOException {
        ByteBuffer pages =
                ByteBuffer.wrap(Files.readAllBytes(database(dataDir))).order(ByteOrder.LITTLE_ENDIAN);
        int pageBytes = pages.getInt(24);
        for (int at = 0; at < pages.limit(); at += pageBytes) {
            if (pages.getShort(at + 8) == 2 && pages.getInt(at + 24) == 17) {
                Arrays.fill(pages.array(), at, at + 64, (byte) 0xff);
            }
        }
        Files.write(database(dataDir), pages.array());
    }

    /** Overwrites bytes in place. */
    public static void write(Path file, long position, byte[] bytes) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(position);
            open.write(bytes);
        }
    }

    public static void cut(Path file, long length) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(length);
        }
    }

    /** A file as text with one character for each byte. */
    public static String contents(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * Like {@link #replaceFirstByte} in a stopped member's database, but as if in memory: the checksums still match.
     */
    public static void forgeFirstByte(Path database, String text, int replacement) {
        Bytes records = Bytes.utf8("key");
        try (BoltFile file = BoltFile.open(new SystemDisk(), database, BoltOptions.defaults());
                BoltSnapshot before = file.snapshot()) {
            BoltWriter writer = file.begin();
            BoltCursor cursor = Check.present(before.bucket(records)).cursor();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                byte[] record = cursor.value().toByteArray();
                int at = new String(record, StandardCharsets.ISO_8859_1).indexOf(text);
                if (at < 0) continue;
                record[at] = (byte) replacement;
                writer.put(records, cursor.key(), Bytes.of(record));
            }
            writer.commit();
        }
    }

    /** Overwrites the first byte of every copy of a text in place, so that a running member sees the change. */
    public static void replaceFirstByte(Path file, String text, int replacement) throws IOException {
        String contents = contents(file);
        for (int at = contents.indexOf(text); at >= 0; at = contents.indexOf(text, at + 1)) {
            write(file, at, new byte[] {(byte) replacement});
        }
    }
}
