package io.binnacle.prove.backup;

import com.google.protobuf.ByteString;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;

/** The newest revision in a data directory and its HashKV, computed plainly and apart from the code under test. */
record FileHash(long revision, int hash) {
    private static final int PUT_KEY_BYTES = 17;

    /** Hashes as if the store were compacted at the given revision, which must not be below its own. */
    static FileHash of(Path dataDir, long compactRevision) throws IOException {
        try (BoltFile file = BoltFile.open(
                        new SystemDisk(),
                        dataDir.resolve("member/snap/db"),
                        BoltOptions.defaults().withReadOnly(true));
                BoltSnapshot state = file.snapshot()) {
            Bytes bucket = Bytes.utf8("key");
            BoltCursor records = Check.present(state.bucket(bucket)).cursor();
            Map<ByteString, Bytes> newest = new HashMap<>();
            for (boolean more = records.first(); more; more = records.next()) {
                newest.put(KeyValue.parseFrom(records.value().asByteBuffer()).getKey(), records.key());
            }
            Set<Bytes> visible = new HashSet<>(newest.values());
            visible.removeIf(key -> key.length() != PUT_KEY_BYTES);
            CRC32C crc = new CRC32C();
            crc.update(bucket.asByteBuffer());
            long revision = 1;
            for (boolean more = records.first(); more; more = records.next()) {
                revision = records.key().longAt(0);
                if (revision <= compactRevision && !visible.contains(records.key())) continue;
                crc.update(records.key().asByteBuffer());
                crc.update(records.value().asByteBuffer());
            }
            return new FileHash(revision, (int) crc.getValue());
        }
    }
}
