package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads and checks whole files. */
final class BoltFiles {
    private BoltFiles() {}

    static Map<Bytes, Bytes> pairs(BoltSnapshot snapshot, Bytes bucket) {
        Map<Bytes, Bytes> pairs = new LinkedHashMap<>();
        BoltCursor cursor = Check.present(snapshot.bucket(bucket)).cursor();
        for (boolean more = cursor.first(); more; more = cursor.next()) pairs.put(cursor.key(), cursor.value());
        return pairs;
    }

    /** Checks the newest tree and the free pages. */
    static void assertSound(BoltFile file) {
        assertThat(file.checkFreelist()).isEmpty();
        try (BoltSnapshot snapshot = file.snapshot()) {
            assertThat(file.check(snapshot)).isEmpty();
        }
    }

    static void assertHolds(BoltFile file, Bytes bucket, Map<Bytes, Bytes> expected) {
        assertSound(file);
        try (BoltSnapshot snapshot = file.snapshot()) {
            assertThat(pairs(snapshot, bucket)).isEqualTo(expected);
        }
    }
}
