package io.binnacle.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.ForwardingFile;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZeroAheadTest {
    private static final int STEP = 256 * 1024;
    private static final WalConfig CONFIG = new WalConfig(4 * STEP + 50_000, 1 << 20);

    private final List<Long> zeroedTo = new ArrayList<>();
    private final Disk disk = new ForwardingDisk(SystemDisk.unsynced()) {
        @Override
        public DiskFile open(Path path, Open how) throws IOException {
            return new ForwardingFile(super.open(path, how)) {
                @Override
                public void zero(long position, int length) throws IOException {
                    zeroedTo.add(position + length);
                    super.zero(position, length);
                }
            };
        }
    };

    @Test
    void shortWritesZeroEachStepOnceAndNothingBeyondTheSegment(@TempDir Path temp) throws IOException {
        writeAndReadBack(temp.resolve("wal"), 1_000);
        assertThat(zeroedTo).containsExactly(2L * STEP, 3L * STEP, 4L * STEP, CONFIG.segmentBytes());
    }

    @Test
    void longWritesAreNotPrecededByZeros(@TempDir Path temp) throws IOException {
        writeAndReadBack(temp.resolve("wal"), 20_000);
        assertThat(zeroedTo).isEmpty();
    }

    /** No spare segment is prepared, so the writes go on beyond the segment's size. */
    private void writeAndReadBack(Path directory, int entryBytes) throws IOException {
        List<Entry> entries = new ArrayList<>();
        Random random = new Random(1);
        try (Wal wal = Wal.create(disk, directory, Bytes.utf8("ids"), CONFIG)) {
            for (int index = 1; index <= 6 * STEP / entryBytes; index++) {
                byte[] data = new byte[entryBytes];
                random.nextBytes(data);
                entries.add(new Entry(0, false, 1, index, Bytes.of(data)));
                wal.append(null, List.of(entries.getLast()));
                wal.flush();
            }
        }
        try (Wal wal = Wal.open(disk, directory, new WalSnapshot(0, 0, null), CONFIG)) {
            assertThat(wal.contents().entries()).isEqualTo(entries);
        }
    }
}
