package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Keeps differences in a temporary file, to be read several times. Not thread-safe. */
final class DifferenceFile implements Closeable {
    interface Visitor {
        void accept(int index, Difference difference) throws IOException;
    }

    private final Path file;
    private final DataOutputStream out;
    private int count;

    DifferenceFile(Path scratch) throws IOException {
        file = Files.createTempFile(scratch, "differences-", "");
        out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
    }

    void add(Difference difference) throws IOException {
        byte[] from = encode(difference.from());
        byte[] to = encode(difference.to());
        out.writeInt(from.length);
        out.writeInt(to.length);
        out.write(from);
        out.write(to);
        count = Math.incrementExact(count);
    }

    int count() {
        return count;
    }

    /** Visits those with a wanted index, in the order in which they were added. */
    void each(IntPredicate wanted, Visitor visitor) throws IOException {
        out.flush();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (int index = 0; index < count; index++) {
                int fromBytes = in.readInt();
                int toBytes = in.readInt();
                if (wanted.test(index)) {
                    visitor.accept(index, new Difference(read(in, fromBytes), read(in, toBytes)));
                } else {
                    in.skipNBytes((long) fromBytes + toBytes);
                }
            }
        }
    }

    private static byte[] encode(@Nullable KeyValue pair) {
        return pair == null ? new byte[0] : pair.encoded().toByteArray();
    }

    private static @Nullable KeyValue read(DataInputStream in, int bytes) throws IOException {
        return bytes == 0 ? null : KeyValue.decode(Bytes.of(in.readNBytes(bytes)));
    }

    @Override
    public void close() throws IOException {
        try (out) {
            Files.deleteIfExists(file);
        }
    }
}
