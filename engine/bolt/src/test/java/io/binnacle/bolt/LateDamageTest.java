package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.sim.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A page is damaged after it has been validated, as when it is evicted and read again from a bad disk. */
class LateDamageTest {

    private static final Path PATH = Path.of("/db");
    private static final Bytes BUCKET = Bytes.utf8("b");
    private static final int KEYS = 60;

    @Test
    void aReadSucceedsOrNamesTheDamagedPage() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        try (BoltFile file = BoltFile.open(disk, PATH, BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            writer.createBucket(BUCKET);
            for (int key = 0; key < KEYS; key++) writer.put(BUCKET, Bytes.utf8("k" + key), Bytes.of(new byte[100]));
            writer.commit();
            try (BoltSnapshot snapshot = file.snapshot()) {
                BoltBucket bucket = Check.present(snapshot.bucket(BUCKET));
                assertThat(failures(bucket)).isZero();
                int named = 0;
                for (long page = 2L * file.pageSize(); page < file.sizeBytes(); page += file.pageSize()) {
                    for (int bit = 0; bit < 8 * (Page.HEADER_BYTES + 2 * Page.ELEMENT_BYTES); bit++) {
                        disk.flipBit(PATH, page + bit / 8, bit % 8);
                        named += failures(bucket);
                        disk.flipBit(PATH, page + bit / 8, bit % 8);
                    }
                }
                assertThat(named).isPositive();
            }
        }
    }

    private static int failures(BoltBucket bucket) {
        BoltCursor cursor = bucket.cursor();
        List<Runnable> reads = List.of(
                () -> {
                    for (int key = 0; key < KEYS; key++) bucket.get(Bytes.utf8("k" + key));
                },
                () -> {
                    for (boolean more = cursor.first(); more; more = cursor.next()) cursor.value();
                },
                () -> {
                    if (cursor.first()) cursor.rest(null, (key, value) -> true);
                });
        int failures = 0;
        for (Runnable read : reads) {
            try {
                read.run();
            } catch (BoltException damage) {
                assertThat(damage).hasMessageContaining("page ");
                failures++;
            }
        }
        return failures;
    }
}
