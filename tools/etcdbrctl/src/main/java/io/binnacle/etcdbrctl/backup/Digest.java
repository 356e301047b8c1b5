package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Tells one revision's changes from those of another history. It sees every change and guards only against accidents,
 * so it is two cheap checksums. Not thread-safe.
 */
final class Digest {
    private final CRC32C first = new CRC32C();
    private final CRC32 second = new CRC32();

    static Bytes of(Database database, long revision) throws IOException {
        Digest digest = new Digest();
        database.changes(revision, (_, pair) -> digest.add(pair));
        return digest.value();
    }

    /** A deletion differs from any put by having no version. */
    void add(KeyValue pair) {
        Bytes encoded = pair.encoded();
        first.update(encoded.array(), encoded.offset(), encoded.length());
        second.update(encoded.array(), encoded.offset(), encoded.length());
    }

    Bytes value() {
        return Bytes.of(ByteBuffer.allocate(Long.BYTES)
                .putLong(first.getValue() << 32 | second.getValue())
                .array());
    }
}
