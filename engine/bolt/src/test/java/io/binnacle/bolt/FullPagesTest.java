package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.BboltPages;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records that fill their pages to the last byte take no more room than those that leave enough for a checksum. */
final class FullPagesTest {
    private static final Path DB = Path.of("/db");
    private static final Bytes KEY = Bytes.utf8("key");
    private static final int PAGE = 4096;
    private static final int KEY_BYTES = 17;
    private static final int RECORDS = 1200;

    private record Records(int first, int count, int length) implements SortedPairs {
        @Override
        public Bytes key(int index) {
            return keyOf(first + index);
        }

        @Override
        public int valueLength(int index) {
            return length;
        }

        @Override
        public Bytes value(int index) {
            return Bytes.of(new byte[length]);
        }
    }

    private static Bytes keyOf(int number) {
        return Bytes.of(ByteBuffer.allocate(KEY_BYTES).putLong(number).array());
    }

    private static BoltWriter begin(BoltFile file, double fill) {
        BoltWriter writer = file.begin();
        writer.createBucket(KEY);
        writer.fillPercent(KEY, fill);
        writer.shortenLastLeaf(KEY);
        return writer;
    }

    private static BoltFile filled(MemoryDisk disk, int length, int batch, double fill) {
        BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults());
        for (int first = 0; first < RECORDS; first += batch) {
            BoltWriter writer = begin(file, fill);
            writer.append(KEY, new Records(first, batch, length), 0);
            writer.commit();
        }
        return file;
    }

    /** The bytes in use when all records are written, and when a third of them is deleted. */
    private static List<Long> sizes(int length, int batch, double fill) {
        try (BoltFile file = filled(new MemoryDisk(), length, batch, fill)) {
            long written = file.liveBytes();
            BoltWriter writer = begin(file, fill);
            Random random = new Random(1);
            for (int number = 0; number < RECORDS; number++) {
                if (random.nextInt(3) == 0) writer.delete(KEY, keyOf(number));
            }
            writer.commit();
            BoltFiles.assertSound(file);
            return List.of(written, file.liveBytes());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2007, 1, 0.9",
        "2004, 2, 0.9",
        "2007, 3, 0.9",
        "2007, 4, 0.9",
        "2007, 5, 0.9",
        "2007, 50, 0.9",
        "4055, 3, 0.9",
        "6103, 50, 0.9",
        "1327, 1200, 1.0",
        "987, 1200, 1.0"
    })
    void recordsThatFillTheirPagesAreWrittenInAtMostTwoPercentMore(int length, int batch, double fill) {
        List<Long> roomy = sizes(length - 4, batch, fill);
        List<Long> full = sizes(length, batch, fill);

        assertThat(full.getFirst()).as("written").isLessThan(roomy.getFirst() * 102 / 100);
        // Joined leaves are longer, so fewer of them become small enough to be merged.
        assertThat(full.getLast()).as("thinned out").isLessThan(roomy.getLast() * 115 / 100);
    }

    @ParameterizedTest
    @CsvSource({"2003, 0.9", "4051, 0.9", "1324, 1.0"})
    void fullLeavesOfBboltGetTheirChecksumsWithoutGrowing(int length, double fill) throws IOException {
        MemoryDisk disk = fullLeavesOfBbolt(length, fill);

        try (BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults());
                BoltSnapshot before = file.snapshot()) {
            file.begin().close(); // finds the free pages
            long liveBytes = file.liveBytes();
            assertThat(file.unsummedBytes()).isGreaterThan(liveBytes * 99 / 100);
            scrub(file);

            assertThat(file.unsummedBytes()).isZero();
            assertThat(file.liveBytes()).isLessThan(liveBytes * 101 / 100);
            BoltFiles.assertHolds(file, KEY, BoltFiles.pairs(before, KEY));
        }
    }

    @Test
    void aFullLeafBesideADamagedOneDoesNotFailTheScrub() throws IOException {
        for (int damaged = 100; damaged < 104; damaged++) { // on either side of a join
            MemoryDisk disk = fullLeavesOfBbolt(2003, 0.9);
            try (BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults())) {
                file.begin().close(); // finds the free pages
                long unsummedBytes = file.unsummedBytes();
                Check.present(disk.files.get(DB)).bytes[damaged * PAGE] ^= 1;

                scrub(file);

                assertThat(file.damage()).isNotNull();
                assertThat(file.unsummedBytes()).isLessThan(unsummedBytes / 10);
            }
        }
    }

    private static MemoryDisk fullLeavesOfBbolt(int length, double fill) throws IOException {
        MemoryDisk disk = new MemoryDisk();
        filled(disk, length, RECORDS, fill).close();
        byte[] bytes = BboltPages.of(disk.bytes(DB));
        fillLeaves(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN));
        System.arraycopy(bytes, 0, Check.present(disk.files.get(DB)).bytes, 0, bytes.length);
        return disk;
    }

    private static void scrub(BoltFile file) {
        for (Scrub pass = file.scrub(); !pass.hasEnded(); ) {
            BoltWriter writer = file.begin();
            writer.fillPercent(KEY, 0.9);
            if (writer.scrub(pass, 20)) writer.commit();
            writer.close();
        }
    }

    /** Lengthens the last value of each leaf of records to the end of its page. */
    private static void fillLeaves(ByteBuffer file) {
        IntStream.range(2, file.capacity() / PAGE).forEach(id -> {
            int page = id * PAGE;
            int count = file.getShort(page + 10);
            if (file.getLong(page) != id || file.getShort(page + 8) != Page.LEAF || count < 2) return;
            int last = page + count * Page.ELEMENT_BYTES;
            int valueAt = last + file.getInt(last + 4) + KEY_BYTES;
            file.putInt(last + 12, page + (1 + file.getInt(page + 12)) * PAGE - valueAt);
        });
    }
}
