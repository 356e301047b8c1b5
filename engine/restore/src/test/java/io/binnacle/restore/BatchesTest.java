package io.binnacle.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commits run beside the writes that follow them. */
final class BatchesTest {
    private static final Bytes RECORDS = Bucket.KEY.bucketName();
    /** Fills three transactions, and part of a fourth. */
    private static final int WRITES = 3000;

    private final BoltFile file;
    private final byte[] value = new byte[9000];

    BatchesTest(@TempDir Path temp) throws IOException {
        file = BoltAccess.open(temp.resolve("db"), BoltOptions.defaults().withNoSync(true));
    }

    @Test
    void everyWriteArrivesAndCanBeReadBackAtAnyMoment() throws IOException {
        try (file;
                Batches batches = new Batches(file)) {
            batches.writer().createBucket(RECORDS);
            for (int number = 0; number < WRITES; number++) {
                batches.put(RECORDS, key(number), value(number));
                if (number % 457 == 0)
                    assertThat(batches.writer().get(RECORDS, key(number / 2))).isEqualTo(value(number / 2));
            }
            batches.commit();
            try (BoltSnapshot state = file.snapshot()) {
                assertThat(file.check(state)).isEmpty();
                BoltCursor cursor = records(state).pass();
                int number = 0;
                for (boolean more = cursor.first(); more; more = cursor.next()) {
                    assertThat(cursor.value()).isEqualTo(value(number++));
                }
                assertThat(number).isEqualTo(WRITES);
            }
        }
    }

    @Test
    void nothingIsCommittedAfterATransactionThatFailed() throws IOException {
        try (file;
                Batches batches = new Batches(file)) {
            batches.writer().createBucket(RECORDS);
            batches.commit();
            batches.put(RECORDS, Bytes.EMPTY, value(0)); // refused once the transaction gets it
            assertThatThrownBy(() -> {
                        for (int number = 0; number < WRITES; number++)
                            batches.put(RECORDS, key(number), value(number));
                    })
                    .hasMessageContaining("key");
            assertThatThrownBy(batches::commit).isInstanceOf(IllegalStateException.class);
            try (BoltSnapshot state = file.snapshot()) {
                assertThat(records(state).keyCount()).isZero();
            }
        }
    }

    private static BoltBucket records(BoltSnapshot state) {
        return Check.present(state.bucket(RECORDS));
    }

    private static Bytes key(int number) {
        return Bytes.utf8(Integer.toString(10_000 + number));
    }

    private Bytes value(int number) {
        Arrays.fill(value, (byte) number);
        return Bytes.of(value);
    }
}
