package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How much of a file is in use when a bucket grows at its end, by a few large values in each commit. */
class LastLeafTest {

    private static final Bytes BUCKET = Bytes.utf8("key");
    private static final int VALUES = 200;

    @ParameterizedTest
    @ValueSource(ints = {10_000, 50_000, 100_000})
    void aShortLastLeafLeavesNoHolesThatNothingFits(int valueBytes) {
        assertThat(shareInUse(valueBytes, true)).isGreaterThan(0.95).isGreaterThan(shareInUse(valueBytes, false));
    }

    private static double shareInUse(int valueBytes, boolean shorten) {
        Random random = Seed.random();
        Bytes value = Bytes.of(new byte[valueBytes]);
        try (BoltFile file = BoltFile.open(new MemoryDisk(), Path.of("/model/db"), BoltOptions.defaults())) {
            for (int key = 0; key < VALUES; ) {
                BoltWriter writer = file.beginBesideReaders();
                if (key == 0) writer.createBucket(BUCKET);
                if (shorten) writer.shortenLastLeaf(BUCKET);
                for (int end = key + random.nextInt(1, 5); key < end; key++) {
                    writer.put(BUCKET, Bytes.utf8("%04d".formatted(key)), value);
                }
                writer.commit();
            }
            assertThat(file.checkFreelist()).isEmpty();
            return (double) file.sizeInUseBytes() / file.sizeBytes();
        }
    }
}
