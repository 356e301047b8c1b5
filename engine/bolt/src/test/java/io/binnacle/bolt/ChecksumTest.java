package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.BboltPages;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No byte of a damaged page is handed out, copied or given a new checksum. */
final class ChecksumTest {

    private static final Path DB = Path.of("/db");
    private static final int PAGE = 1024;
    private static final BoltOptions OPTIONS = BoltOptions.defaults().withPageSize(PAGE);
    private static final Bytes TREE = Bytes.utf8("tree");
    private static final Bytes INLINE = Bytes.utf8("inline");
    private static final String MARK = "the marked value";

    private final MemoryDisk disk = new MemoryDisk();
    private final Map<Bytes, Bytes> pairs = new TreeMap<>();

    /** Writes a branch, leaves with and without overflow, and an inline bucket. */
    private BoltFile fill(BoltFile file) {
        BoltWriter writer = file.begin();
        writer.createBucket(TREE);
        writer.createBucket(INLINE);
        writer.put(INLINE, Bytes.utf8("authEnabled"), Bytes.utf8("yes"));
        for (int key = 10; key < 40; key++) {
            String value = key == 30 ? "x".repeat(2 * PAGE) + MARK : "value of key " + key;
            pairs.put(Bytes.utf8("k" + key), Bytes.utf8(value));
        }
        pairs.forEach((key, value) -> writer.put(TREE, key, value));
        writer.commit();
        return file;
    }

    private byte[] bytes() {
        return Check.present(disk.files.get(DB)).bytes;
    }

    private static int indexOf(byte[] bytes, String text) {
        return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
    }

    /** The bytes of the branches and leaves, without their padding. */
    private static BitSet used(BoltSnapshot state) {
        BitSet used = new BitSet();
        new TreeWalk(state.pages(), state.meta().hwm()).visit(state.meta().root(), page -> {
            int at = (int) page.id * PAGE;
            used.set(at, at + Math.max(page.usedBytes(), Page.HEADER_BYTES + Checksum.GAP_BYTES));
        });
        return used;
    }

    private static byte[] image(BoltSnapshot state, int pieceBytes) {
        ByteBuffer image = ByteBuffer.allocate((int) state.lengthBytes());
        while (image.position() < image.capacity()) {
            state.copyTo(image.position(), image.limit(Math.min(image.capacity(), image.position() + pieceBytes)));
        }
        return image.array();
    }

    private static boolean isRefused(Runnable read) {
        try {
            read.run();
            return false;
        } catch (BoltException damage) {
            assertThat(damage.kind()).isEqualTo(BoltException.Kind.CORRUPT_PAGE);
            return true;
        }
    }

    @Test
    void aLeafHasTheBytesThatTheFormatDescribes() {
        try (BoltFile file = BoltFile.open(disk, DB, OPTIONS)) {
            BoltWriter writer = file.begin();
            writer.createBucket(TREE);
            writer.put(TREE, Bytes.utf8("k"), Bytes.utf8("v".repeat(300)));
            writer.commit();
        }
        ByteBuffer expected = ByteBuffer.allocate(PAGE).order(ByteOrder.LITTLE_ENDIAN);
        expected.putLong(4).putShort((short) 2).putShort((short) 1).putInt(0);
        expected.putInt(0).putInt(23).putInt(1).putInt(300);
        expected.putInt(0).put(("gapk" + "v".repeat(300)).getBytes(StandardCharsets.US_ASCII));
        CRC32C sum = new CRC32C();
        sum.update(expected.array(), 0, 32);
        sum.update(expected.array(), 36, 304);
        expected.putInt(32, (int) sum.getValue());

        assertThat(Arrays.copyOfRange(bytes(), 4 * PAGE, 5 * PAGE)).isEqualTo(expected.array());
    }

    @Test
    void eachBitInUseIsNoticedByReadsCopiesAndChecksAndNoOtherIs() {
        try (BoltFile file = fill(BoltFile.open(disk, DB, OPTIONS));
                BoltSnapshot state = file.snapshot()) {
            BitSet used = used(state);
            assertThat(used.cardinality()).isGreaterThan(3 * PAGE);
            for (int at = 2 * PAGE; at < file.sizeBytes(); at++) {
                for (int bit = 0; bit < (used.get(at) ? Byte.SIZE : 1); bit++) {
                    bytes()[at] ^= (byte) (1 << bit);
                    int pieceBytes = bit % 2 == 0 ? 4 * PAGE : 700 + at % 2000;
                    List<Boolean> noticed = List.of(
                            isRefused(() ->
                                    Check.that(BoltFiles.pairs(state, TREE).equals(pairs), "wrong pairs")),
                            isRefused(() -> image(state, pieceBytes)),
                            !file.check(state).isEmpty());
                    if (noticed.contains(!used.get(at))) {
                        throw new AssertionError("bit " + bit + " of byte " + at + ": " + noticed);
                    }
                    bytes()[at] ^= (byte) (1 << bit);
                }
            }
        }
    }

    @Test
    void theEmptyPagesOfANewFileAndAStoredFreelistHaveChecksums() {
        try (BoltFile file = BoltFile.open(disk, DB, OPTIONS.withFreelistSync(true))) {
            assertEachBitIsFound(file, 2, Page.HEADER_BYTES + Checksum.GAP_BYTES);
            assertEachBitIsFound(file, 3, Page.HEADER_BYTES + Checksum.GAP_BYTES);
            try (BoltSnapshot state = fill(file).snapshot()) {
                assertEachBitIsFound(file, state.meta().freelist(), Page.HEADER_BYTES + 2 * 8 + Checksum.GAP_BYTES);
            }
        }
    }

    private void assertEachBitIsFound(BoltFile file, long page, int length) {
        try (BoltSnapshot state = file.snapshot()) {
            assertThat(file.check(state)).isEmpty();
            for (int bit = 0; bit < length * Byte.SIZE; bit++) {
                bytes()[(int) page * PAGE + bit / 8] ^= (byte) (1 << bit % 8);
                assertThat(file.check(state)).as("bit %d of page %d", bit, page).isNotEmpty();
                bytes()[(int) page * PAGE + bit / 8] ^= (byte) (1 << bit % 8);
            }
        }
    }

    @Test
    void aWrongFreelistOfBboltGivesAwayNoPageInUse() {
        long list;
        try (BoltFile file = fill(BoltFile.open(disk, DB, OPTIONS.withFreelistSync(true)));
                BoltSnapshot state = file.snapshot()) {
            list = state.meta().freelist();
        }
        System.arraycopy(BboltPages.of(bytes()), 0, bytes(), 0, bytes().length);
        bytes()[(int) list * PAGE + Page.HEADER_BYTES] = 4; // the first leaf

        try (BoltFile file = BoltFile.open(disk, DB, OPTIONS)) {
            BoltWriter writer = file.begin();
            writer.put(INLINE, Bytes.utf8("large"), Bytes.utf8("v".repeat(PAGE / 2)));
            writer.commit();
            BoltFiles.assertHolds(file, TREE, pairs);
        }
    }

    @Test
    void aGapThatIsWipedOrSkippedDoesNotPassForAPageWithoutOne() {
        fill(BoltFile.open(disk, DB, OPTIONS)).close();
        int gapAt = indexOf(bytes(), "gapk10") - Integer.BYTES;
        int page = gapAt / PAGE * PAGE;
        byte[] wiped = bytes().clone();
        Arrays.fill(wiped, gapAt, gapAt + Checksum.GAP_BYTES, (byte) 0);
        byte[] skipped = bytes().clone();
        skipped[page + Page.HEADER_BYTES + 4] &= (byte) ~Checksum.GAP_BYTES;

        for (byte[] damaged : List.of(wiped, skipped)) {
            assertThatThrownBy(() -> BoltFile.open(MemoryDisk.holding(DB, damaged), DB, OPTIONS))
                    .hasMessageStartingWith("page " + page / PAGE + ": ");
        }
    }

    @Test
    void aPageInThePlaceOfAnotherIsRefusedEvenWithThatNumber() {
        fill(BoltFile.open(disk, DB, OPTIONS)).close();
        int from = indexOf(bytes(), "value of key 10") / PAGE;
        int to = indexOf(bytes(), "value of key 39") / PAGE;
        System.arraycopy(bytes(), from * PAGE, bytes(), to * PAGE, PAGE);
        bytes()[to * PAGE] = (byte) to;

        assertThatThrownBy(() -> BoltFile.open(disk, DB, OPTIONS))
                .hasMessage("page " + to + ": does not match its checksum");
    }

    @Test
    void pagesOfAnySizeGetTheRightSumWhereverTheWritersBufferEnds() {
        Random random = new Random(Seed.value());
        try (BoltFile file = BoltFile.open(disk, DB, OPTIONS.withFillPercent(1.0))) {
            BoltWriter writer = file.begin();
            writer.createBucket(TREE);
            for (int key = 0; key < 4000; key++) {
                byte[] value = new byte[key % 2000 == 7 ? 3 << 19 : 460 + random.nextInt(30)];
                random.nextBytes(value);
                pairs.put(Bytes.utf8("k" + (10_000 + key)), Bytes.of(value));
            }
            pairs.forEach((key, value) -> writer.put(TREE, key, value));
            writer.commit();

            BoltFiles.assertHolds(file, TREE, pairs);
            try (BoltSnapshot state = file.snapshot()) {
                byte[] image = image(state, 1 + random.nextInt(1 << 20));
                assertThat(Arrays.equals(image, 2 * PAGE, image.length, bytes(), 2 * PAGE, image.length))
                        .isTrue();
            }
        }
    }

    @Test
    void aMappedPageThatChangesIsNeverRewrittenAndSoonRefusedToEveryReader(@TempDir Path temp) throws IOException {
        Path path = temp.resolve("db");
        try (BoltFile file = fill(BoltFile.open(new SystemDisk(), path, OPTIONS));
                BoltSnapshot state = file.snapshot();
                RandomAccessFile raw = new RandomAccessFile(path.toFile(), "rw")) {
            BoltBucket tree = Check.present(state.bucket(TREE));
            BoltBucket inline = Check.present(state.bucket(INLINE));
            BoltCursor resting = tree.cursor();
            BoltCursor seeking = tree.cursor();
            assertThat(resting.seek(Bytes.utf8("k30"))).isTrue();
            assertThat(seeking.seek(Bytes.utf8("k30"))).isTrue();
            BoltWriter early = file.begin();
            early.put(TREE, Bytes.utf8("k30a"), Bytes.EMPTY); // leaves the large value in the mapping
            raw.seek(indexOf(Files.readAllBytes(path), MARK));
            raw.write('T');

            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            while (!isRefused(() -> tree.get(Bytes.utf8("k30")))) Check.that(System.nanoTime() < deadline, "served");

            assertThat(isRefused(resting::next)).isTrue();
            assertThat(isRefused(() -> seeking.seek(Bytes.utf8("k30")))).isTrue();
            assertThat(tree.get(Bytes.utf8("k10"))).isEqualTo(Bytes.utf8("value of key 10"));
            assertThat(Check.present(file.damage()).remains().stream().map(Map.Entry::getKey))
                    .contains(Bytes.utf8("k30"));
            assertThat(isRefused(early::commit)).isTrue();
            raw.seek(indexOf(Files.readAllBytes(path), "authEnabledyes") + "authEnabled".length());
            raw.write('n');
            assertThat(inline.get(Bytes.utf8("authEnabled"))).isEqualTo(Bytes.utf8("yes"));
        }
    }

    @Test
    void aHeldPageThatTurnsToZerosIsNotRewritten() {
        try (BoltFile file = fill(BoltFile.open(disk, DB, OPTIONS))) {
            BoltWriter writer = file.begin();
            writer.put(TREE, Bytes.utf8("k30a"), Bytes.EMPTY); // leaves the large value in the file
            int page = indexOf(bytes(), "k30xxx") / PAGE * PAGE;
            Arrays.fill(bytes(), page, page + PAGE, (byte) 0);

            assertThat(isRefused(writer::commit)).isTrue();
        }
    }

    @Test
    void aWriterReliesOnNoEarlierCheck(@TempDir Path temp) throws IOException {
        Path path = temp.resolve("db");
        try (BoltFile file = fill(BoltFile.open(new SystemDisk(), path, OPTIONS));
                RandomAccessFile raw = new RandomAccessFile(path.toFile(), "rw")) {
            raw.seek(indexOf(Files.readAllBytes(path), "value of key 11"));
            BoltWriter writer = file.begin();
            assertThat(writer.get(TREE, Bytes.utf8("k10"))).isNotNull();
            raw.write('V');

            assertThat(isRefused(() -> writer.put(TREE, Bytes.utf8("k10"), Bytes.EMPTY)))
                    .isTrue();
        }
    }
}
