package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A pass reads its leaves through a reader whose buffers do not last. */
class PassTest {
    private static final Bytes BUCKET = Bytes.utf8("b");
    /** Enough for two levels of branches. */
    private static final int KEYS = 3000;

    private final MemoryDisk disk = new MemoryDisk();

    @Test
    void itSeesEveryPairAndReadsAheadOnlyWhenItGoesForward() {
        try (BoltFile file = BoltFile.open(disk, Path.of("/db"), BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            writer.createBucket(BUCKET);
            for (int number = 0; number < KEYS; number++) writer.put(BUCKET, key(number), value(number));
            writer.commit();
            try (BoltSnapshot state = file.snapshot()) {
                BoltCursor cursor = Check.present(state.bucket(BUCKET)).pass();
                int number = 0;
                for (boolean more = cursor.first(); more; more = cursor.next()) assertPair(cursor, number++);
                assertThat(number).isEqualTo(KEYS);
                assertThat(disk.passedBytes.getAndSet(0)).isGreaterThan(file.sizeInUseBytes() / 2);

                for (boolean more = cursor.last(); more; more = cursor.prev()) assertPair(cursor, --number);
                assertThat(number).isZero();
                assertThat(disk.passedBytes).hasValue(0);
            }
        }
    }

    private static void assertPair(BoltCursor cursor, int number) {
        assertThat(cursor.key()).isEqualTo(key(number));
        assertThat(cursor.value()).isEqualTo(value(number));
    }

    private static Bytes key(int number) {
        return Bytes.utf8(Integer.toString(10_000 + number));
    }

    private static Bytes value(int number) {
        return Bytes.utf8((number + ",").repeat(number % 100 == 0 ? 2000 : 100));
    }
}
