package io.binnacle.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewestRecordsTest {
    @Test
    void anyMemoryLimitGivesEachKeysNewestRecordInOrderAndLeavesNoFile(@TempDir Path temp) throws IOException {
        Random random = Seed.random();
        for (long bytesMax : new long[] {1_000, 30_000, NewestRecords.HELD_BYTES_MAX}) {
            Map<Bytes, NewestRecords.Entry> expected = new TreeMap<>();
            try (NewestRecords newest = new NewestRecords(temp, bytesMax)) {
                for (int ordinal = 0; ordinal < 2_500; ordinal++) {
                    byte[] key = new byte[random.nextInt(3)];
                    random.nextBytes(key);
                    var entry = new NewestRecords.Entry(
                            Bytes.of(key), ordinal, ordinal / 3, ordinal % 3, random.nextBoolean(), random.nextLong());
                    expected.put(entry.key(), entry);
                    newest.add(entry);
                }
                if (bytesMax < NewestRecords.HELD_BYTES_MAX) assertThat(temp).isNotEmptyDirectory();
                newest.sort();
                for (NewestRecords.Entry entry : expected.values()) {
                    assertThat(newest.next()).isEqualTo(entry);
                }
                assertThat(newest.next()).isNull();
            }
            assertThat(temp).isEmptyDirectory();
        }
    }
}
