package io.binnacle.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.raftpb.ConfState;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Corruption of synced data is reported and never hidden by a repair. */
@Tag("slow")
class WalDamageTest {

    private static final Path DIRECTORY = Path.of("/m/wal");
    private static final WalSnapshot START = new WalSnapshot(0, 0, null);
    private static final WalConfig SMALL = new WalConfig(4_096, 512);
    /** Two numbers, as a real member writes them. */
    private static final Bytes METADATA =
            Bytes.of(new byte[] {0x08, (byte) 0xa1, (byte) 0xb2, 0x43, 0x10, (byte) 0xc4, (byte) 0x95, 0x66});

    private final SimDisk disk = new SimDisk(new Random(1));

    private void create(List<List<Entry>> flushes, HardState last) throws IOException {
        disk.createDirectories(Path.of("/m"));
        disk.syncDirectory(Path.of("/"));
        try (Wal wal = Wal.create(disk, DIRECTORY, METADATA, SMALL)) {
            long done = 0;
            for (List<Entry> entries : flushes) {
                wal.pipeline().doWork();
                wal.append(new HardState(entries.getFirst().term(), 0x1f3a9, done), entries);
                wal.flush();
                done = entries.getLast().index();
            }
            if (last.term() > 0) {
                wal.append(last, List.of());
                wal.flush();
            }
        }
    }

    private static Entry put(long term, long index) {
        return new Entry(0, true, term, index, Bytes.utf8("value " + index));
    }

    private static List<List<Entry>> history() {
        Entry change = new Entry(1, true, 3, 4, Bytes.utf8("a change of members"));
        return List.of(
                List.of(put(3, 1), put(3, 2), put(3, 3)),
                List.of(change, put(3, 5)),
                List.of(new Entry(0, false, 5, 6, null)),
                List.of(put(5, 7), put(5, 8)));
    }

    @Test
    void noBitOfWhatWasSyncedFlipsUnnoticedAndWhatIsRefusedStaysAsItWas() throws IOException {
        create(history(), new HardState(5, 0x1f3a9, 8));
        everyBit(1);
    }

    @Test
    void noBitFlipsUnnoticedInALogThatEndsWithAnEntry() throws IOException {
        create(history(), new HardState(0, 0, 0));
        everyBit(1);
    }

    @Test
    void noBitFlipsUnnoticedInALogOfSeveralSegments() throws IOException {
        List<List<Entry>> flushes = new ArrayList<>(history());
        for (long index = 9; index < 30; index++) {
            flushes.add(List.of(new Entry(0, true, 6, index, Bytes.utf8("long ".repeat(60)))));
        }
        flushes.add(List.of(new Entry(0, false, 7, 30, null)));
        create(flushes, new HardState(7, 0, 30));
        assertThat(disk.list(DIRECTORY).stream().filter(name -> name.endsWith(".wal")))
                .hasSizeGreaterThan(1);
        everyBit(11);
    }

    @Test
    void noBitFlipsUnnoticedBesideASectorOfZeros() throws IOException {
        Entry zeros = new Entry(0, true, 3, 2, Bytes.utf8("before" + "\0".repeat(1_600) + "after"));
        create(List.of(List.of(put(3, 1), zeros), List.of(put(3, 3))), new HardState(0, 0, 0));
        everyBit(1);
    }

    @Test
    void aLostSectorThatHeldOneSetBitIsATornWrite() throws IOException {
        String zeros = "\0".repeat(600);
        Path segment = zeroSectorOf("@", new Entry(0, true, 3, 2, Bytes.utf8(zeros + "@" + zeros)));

        try (Wal wal = Wal.open(disk, DIRECTORY, START, SMALL)) {
            assertThat(wal.contents().entries()).hasSize(1);
            assertThat(wal.discarded()).contains("torn record", segment + ".broken");
        }
    }

    @Test
    void aLostSectorIsATornWriteEvenIfOneFlippedBitElsewhereWouldExplainTheChecksum() throws IOException {
        // The checksum's own polynomial leaves it unchanged. So losing all of its bits but the first, which lies in
        // the sector before, looks the same as flipping that one.
        byte[] value = new byte[2_000];
        Arrays.fill(value, 0, 100, (byte) '@');
        create(List.of(List.of(new Entry(0, true, 3, 1, Bytes.of(value)))), new HardState(0, 0, 0));
        Path segment = firstSegment();
        int valueAt = new String(content(disk, segment), StandardCharsets.ISO_8859_1).indexOf("@".repeat(100));
        ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).putInt(1_024 - valueAt, 0x82F63B78);
        SimDisk torn = new SimDisk(new Random(1));
        torn.createDirectories(Path.of("/m"));
        try (Wal wal = Wal.create(torn, DIRECTORY, METADATA, SMALL)) {
            value[1_023 - valueAt] = 1;
            wal.append(new HardState(3, 0x1f3a9, 0), List.of(new Entry(0, true, 3, 1, Bytes.of(value))));
            wal.flush();
        }
        try (DiskFile file = torn.open(segment, Disk.Open.WRITE)) {
            file.write(1_024, ByteBuffer.allocate(512));
        }

        try (Wal wal = Wal.open(torn, DIRECTORY, START, SMALL)) {
            assertThat(wal.contents().entries()).isEmpty();
            assertThat(wal.discarded()).contains("torn record");
        }
    }

    @Test
    void whatFollowsALostWriteIsReportedOnceAsItIsCutOff() throws IOException {
        create(List.of(List.of(put(3, 1))), new HardState(0, 0, 0));
        try (DiskFile file = disk.open(firstSegment(), Disk.Open.WRITE)) {
            file.write(1_024, Bytes.utf8("the rest of a record").asByteBuffer());
            file.sync();
        }

        try (Wal wal = Wal.open(disk, DIRECTORY, START, SMALL)) {
            assertThat(wal.discarded()).contains("data after a missing record");
        }
        try (Wal wal = Wal.open(disk, DIRECTORY, START, SMALL)) {
            assertThat(wal.discarded()).isNull();
        }
    }

    private Path zeroSectorOf(String text, Entry second) throws IOException {
        create(List.of(List.of(put(3, 1), second)), new HardState(0, 0, 0));
        Path segment = firstSegment();
        int at = new String(content(disk, segment), StandardCharsets.ISO_8859_1).indexOf(text, 512);
        try (DiskFile file = disk.open(segment, Disk.Open.WRITE)) {
            file.write(at - at % 512, ByteBuffer.allocate(512));
            file.sync();
        }
        return segment;
    }

    private Path firstSegment() throws IOException {
        return DIRECTORY.resolve(disk.list(DIRECTORY).stream()
                .filter(name -> name.endsWith(".wal"))
                .findFirst()
                .orElseThrow());
    }

    private void everyBit(int step) throws IOException {
        WalContents whole = WalReading.readOnly(disk, DIRECTORY, START);
        for (String name : disk.list(DIRECTORY)) {
            if (!name.endsWith(".wal")) continue;
            Path path = DIRECTORY.resolve(name);
            byte[] content = content(disk, path);
            int used = content.length;
            while (used > 0 && content[used - 1] == 0) used--;
            for (long bit = 0; bit < used * 8L; bit += step) {
                disk.flipBit(path, bit / 8, (int) (bit % 8));
                flipped(whole, name + " byte " + bit / 8 + " bit " + bit % 8);
                disk.flipBit(path, bit / 8, (int) (bit % 8));
            }
        }
    }

    private void flipped(WalContents whole, String where) throws IOException {
        SimDisk damaged = disk.fork(new Random(2));
        Map<String, Bytes> before = files(damaged);
        try (Wal wal = Wal.open(damaged, DIRECTORY, START, SMALL)) {
            assertThat(wal.contents().entries()).as(where).isEqualTo(whole.entries());
            assertThat(wal.contents().state()).as(where).isEqualTo(whole.state());
            assertThat(wal.contents().metadata()).as(where).isEqualTo(whole.metadata());
            assertThat(Damage.wasRepaired(wal)).as(where).isFalse();
        } catch (WalException named) {
            assertThat(named).as(where).hasMessageContaining(".wal'");
            assertThat(files(damaged).equals(before))
                    .as("%s: %s, and files changed", where, named.getMessage())
                    .isTrue();
        }
    }

    private static Map<String, Bytes> files(Disk disk) throws IOException {
        Map<String, Bytes> files = new TreeMap<>();
        for (String name : disk.list(DIRECTORY)) files.put(name, Bytes.of(content(disk, DIRECTORY.resolve(name))));
        return files;
    }

    private static byte[] content(Disk disk, Path path) throws IOException {
        return disk.read(path, Integer.MAX_VALUE).toByteArray();
    }

    private Path tornAt(long entry) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (long index = 1; index <= 6; index++) entries.add(put(3, index));
        create(List.of(entries), new HardState(0, 0, 0));
        Path segment = firstSegment();
        int at = new String(content(disk, segment), StandardCharsets.ISO_8859_1).indexOf("value " + entry);
        try (DiskFile file = disk.open(segment, Disk.Open.WRITE)) {
            file.truncate(at);
            file.sync();
        }
        return segment;
    }

    @Test
    void whatLooksTornButMustBeThereIsNamedAndTheFilesStayAsTheyWere() throws IOException {
        tornAt(5);
        Map<String, Bytes> before = files(disk);

        assertThatThrownBy(() -> Wal.open(disk, DIRECTORY, START, 5, entry -> entry, SMALL))
                .isInstanceOfSatisfying(
                        WalException.class,
                        refused -> assertThat(refused.kind()).isEqualTo(WalException.Kind.ENTRIES_MISSING))
                .hasMessageContaining("ends at entry 4, but there were entries up to 5")
                .hasMessageContaining("unexpected EOF");

        assertThat(files(disk).equals(before)).isTrue();
    }

    @Test
    void aTornEndThatNobodyMissesIsRepairedAndWhatIsCutOffIsKept() throws IOException {
        Path segment = tornAt(5);
        byte[] before = content(disk, segment);

        try (Wal wal = Wal.open(disk, DIRECTORY, START, 4, entry -> entry, SMALL)) {
            assertThat(Damage.wasRepaired(wal)).isTrue();
            assertThat(wal.contents().entries()).hasSize(4);
        }

        assertThat(content(disk, segment.resolveSibling(segment.getFileName() + ".broken")))
                .isEqualTo(before);
    }

    @Test
    void aLogThatEndsBelowItsOwnCommitIsNotOpened() throws IOException {
        create(List.of(List.of(put(3, 1), put(3, 2))), new HardState(3, 0, 5));
        Map<String, Bytes> before = files(disk);

        assertThatThrownBy(() -> Wal.open(disk, DIRECTORY, START, SMALL))
                .isInstanceOf(WalException.class)
                .hasMessageContaining("ends at entry 2, but there were entries up to 5");

        assertThat(files(disk).equals(before)).isTrue();
    }

    @Test
    void aLogThatEndsWithoutAWordBelowTheDatabaseIsNotOpenedEither() throws IOException {
        create(history(), new HardState(5, 0x1f3a9, 8));
        Map<String, Bytes> before = files(disk);

        assertThatThrownBy(() -> Wal.open(disk, DIRECTORY, START, 9, entry -> entry, SMALL))
                .isInstanceOf(WalException.class)
                .hasMessageContaining("ends at entry 8, but there were entries up to 9");

        assertThat(files(disk).equals(before)).isTrue();
    }

    @Test
    void aReplacedTailAfterASnapshotReturnsOnlyIfTheLogWasContinuedFromIt() throws IOException {
        create(
                List.of(List.of(new Entry(0, true, 1, 1, null), new Entry(0, true, 1, 2, null))),
                new HardState(1, 0, 0));
        WalSnapshot at =
                new WalSnapshot(1, 2, new ConfState(List.of(7L), List.of(), List.of(), List.of(), false, true));
        try (Wal wal = Wal.open(disk, DIRECTORY, START, SMALL)) {
            wal.append(new HardState(2, 0, 1), List.of(new Entry(0, true, 2, 1, null)));
            wal.snapshot(at);
        }

        try (Wal wal = Wal.open(disk, DIRECTORY, at, SMALL)) {
            assertThat(wal.contents().entries()).isEmpty();
            assertThat(wal.read(2, 3, Long.MAX_VALUE)).isEmpty();
            wal.append(new HardState(3, 0, 3), List.of(new Entry(0, true, 3, 3, null)));
        }
        try (Wal wal = Wal.open(disk, DIRECTORY, at, SMALL)) {
            assertThat(wal.contents().entries()).hasSize(2).isEqualTo(wal.read(2, 4, Long.MAX_VALUE));
        }
    }

    @Test
    void aSnapshotOfAnotherMemberCountsForWhatItReplaced() throws IOException {
        create(history(), new HardState(0, 0, 0));
        WalSnapshot at =
                new WalSnapshot(20, 6, new ConfState(List.of(7L), List.of(), List.of(), List.of(), false, true));
        try (Wal wal = Wal.open(disk, DIRECTORY, START, SMALL)) {
            wal.snapshot(at);
            wal.append(new HardState(6, 0, 20), List.of());
            wal.persist();
        }

        try (Wal wal = Wal.open(disk, DIRECTORY, at, 20, entry -> entry, SMALL)) {
            assertThat(wal.contents().entries()).isEmpty();
        }
    }
}
