package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.PageCacheDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Online defragmentation: ordinary transactions move live pages down, then the file is truncated. */
@SuppressWarnings("NonApiType") // the model is a sorted map throughout
final class RelocationTest {

    private static final Path DB = Path.of("/relocation/db");
    private static final Bytes KEYS = Bytes.utf8("key");

    private final MemoryDisk disk = new MemoryDisk();
    private final BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults());

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 1000})
    void aFileThatLostMostOfItsKeysShrinksToWhatIsLeft(int pagesPerStep) throws IOException {
        long seed = Seed.value();
        SplittableRandom random = new SplittableRandom(seed);
        TreeMap<Bytes, Bytes> model = sparse(file, random);
        long before = file.fileBytes();
        long live = file.sizeInUseBytes();

        int steps = 0;
        long pages;
        do {
            BoltWriter writer = file.begin();
            pages = writer.relocate(pagesPerStep);
            writer.commit();
            file.shrink(Long.MAX_VALUE);
            assertThat(disk.bytes(DB)).hasSize((int) file.fileBytes());
            if (steps % 50 == 0) BoltFiles.assertHolds(file, KEYS, model);
            assertThat(steps++).as("seed " + seed).isLessThan(5000);
        } while (pages > 0);
        file.begin().commit();
        file.shrink(Long.MAX_VALUE);

        BoltFiles.assertHolds(file, KEYS, model);
        System.out.println("relocation by " + pagesPerStep + ": " + before + " to " + file.fileBytes() + " bytes, live "
                + live + ", " + steps + " steps");
        assertThat(file.fileBytes()).isLessThan(live + live / 5 + 16 * 4096);
        try (BoltFile again = BoltFile.open(disk, DB, BoltOptions.defaults())) {
            BoltFiles.assertHolds(again, KEYS, model);
        }
    }

    @Test
    void theFileIsNotCutWhileASnapshotReachesPastTheNewEnd() {
        SplittableRandom random = new SplittableRandom(5);
        TreeMap<Bytes, Bytes> model = sparse(file, random);
        BoltSnapshot pinned = file.snapshot();
        byte[] image = GoldenFilesTest.image(pinned, 1 << 16);
        relocate(file);
        assertThat(file.fileBytes()).isGreaterThanOrEqualTo(pinned.lengthBytes());
        assertThat(GoldenFilesTest.image(pinned, 1 << 16)).hasSize(image.length);
        assertThat(file.check(pinned)).isEmpty();
        long end = pinned.lengthBytes();
        pinned.close();
        relocate(file);
        assertThat(file.fileBytes()).isLessThan(end / 2);
        BoltFiles.assertHolds(file, KEYS, model);
    }

    @Test
    void aStepReadsNoMoreInALargerFile() {
        assertThat(readsOfAStep(8_000)).isLessThan(readsOfAStep(1_000) * 3 / 2);
    }

    /** Long keys make many branch pages. */
    private static long readsOfAStep(int keys) {
        PageCacheDisk disk = new PageCacheDisk(new MemoryDisk(), () -> {});
        BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults());
        BoltWriter writer = file.begin();
        writer.createBucket(KEYS);
        for (int key = 0; key < keys; key++) writer.put(KEYS, Bytes.utf8("%0200d".formatted(key)), Bytes.EMPTY);
        writer.commit();
        writer = file.begin();
        for (int key = 0; key < 500; key++) writer.delete(KEYS, Bytes.utf8("%0200d".formatted(key)));
        writer.commit();
        long before = disk.reads();
        assertThat(file.begin().relocate(16)).isEqualTo(16);
        return disk.reads() - before;
    }

    @Test
    void aValueThatImitatesPageHeadersIsMovedAsAValue() throws IOException {
        SplittableRandom random = new SplittableRandom(Seed.value());
        Bytes other = Bytes.utf8("other");
        BoltWriter writer = file.begin();
        writer.createBucket(other);
        writer.put(other, KEYS, Bytes.of(new byte[100 * 4096]));
        writer.commit();
        long leaf = file.sizeBytes() / 4096;
        int valueAt = Page.HEADER_BYTES + Page.ELEMENT_BYTES + Checksum.GAP_BYTES + KEYS.length();
        ByteBuffer value = ByteBuffer.allocate(50 * 4096).order(ByteOrder.LITTLE_ENDIAN);
        for (int page = 1; page < 50; page++) {
            value.position(page * 4096 - valueAt)
                    .putLong(leaf + page)
                    .putShort((short) (1 + page % 2))
                    .putShort((short) (page % 5));
            for (int field = 0; field < 4; field++) value.putInt(random.nextInt() >> random.nextInt(32));
        }
        TreeMap<Bytes, Bytes> model = new TreeMap<>(Map.of(KEYS, Bytes.of(value.array())));
        writer = file.begin();
        writer.createBucket(KEYS);
        writer.put(KEYS, KEYS, Bytes.of(value.array()));
        writer.deleteBucket(other);
        writer.commit();
        assertThat(ByteBuffer.wrap(disk.bytes(DB))
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong((int) (leaf + 7) * 4096))
                .isEqualTo(leaf + 7);

        relocate(file);

        assertThat(file.fileBytes()).isLessThan(60 * 4096);
        BoltFiles.assertHolds(file, KEYS, model);
    }

    private static void relocate(BoltFile file) {
        for (int step = 0; step < 60; step++) {
            BoltWriter writer = file.begin();
            writer.relocate(50);
            writer.commit();
            file.shrink(Long.MAX_VALUE);
        }
    }

    /** Inserts ten thousand keys in order, then deletes most of them, except near the end of the file. */
    private static TreeMap<Bytes, Bytes> sparse(BoltFile file, SplittableRandom random) {
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        for (int round = 0; round < 20; round++) {
            BoltWriter writer = file.begin();
            writer.createBucket(KEYS);
            writer.createBucket(Bytes.utf8("meta"));
            writer.put(Bytes.utf8("meta"), Bytes.utf8("round"), Bytes.of(new byte[] {(byte) round}));
            for (int each = 0; each < 500; each++) {
                Bytes key = Bytes.utf8("%06d".formatted(round * 500 + each));
                byte[] value = new byte[random.nextInt(100) == 0 ? 6000 : 200];
                random.nextBytes(value);
                writer.put(KEYS, key, Bytes.of(value));
                model.put(key, Bytes.of(value));
            }
            writer.commit();
        }
        for (int round = 0; round < 20; round++) {
            BoltWriter writer = file.begin();
            for (int each = 0; each < 500; each++) {
                Bytes key = Bytes.utf8("%06d".formatted(round * 500 + each));
                if (round >= 16 || random.nextInt(40) == 0) continue;
                writer.delete(KEYS, key);
                model.remove(key);
            }
            writer.commit();
        }
        file.begin().commit();
        return model;
    }
}
