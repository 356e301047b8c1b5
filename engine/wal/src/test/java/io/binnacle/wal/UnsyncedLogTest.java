package io.binnacle.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a log on a disk that never syncs, as with {@code --unsafe-no-fsync}. */
class UnsyncedLogTest {

    private static final WalSnapshot START = new WalSnapshot(0, 0, null);

    /**
     * A kill loses only data not yet handed to the OS, so the surviving data is whatever others can read while the
     * process runs.
     */
    @Test
    void aKillLosesNothingThatWasAcknowledged(@TempDir Path folder) throws IOException {
        Path directory = folder.resolve("wal");
        List<Entry> acknowledged = new ArrayList<>();
        try (Wal wal =
                Wal.create(SystemDisk.unsynced(), directory, Bytes.utf8("whose log"), new WalConfig(16_384, 4_000))) {
            for (int index = 1; index <= 100; index++) {
                wal.pipeline().doWork();
                Entry entry = new Entry(0, false, 1, index, Bytes.of(new byte[index * 7]));
                wal.append(new HardState(1, 7, index - 1), List.of(entry));
                wal.flush();
                acknowledged.add(entry);

                WalContents left = WalReading.readOnly(new SystemDisk(), directory, START);
                assertThat(left.entries()).isEqualTo(acknowledged);
                assertThat(left.state()).isEqualTo(new HardState(1, 7, index - 1));
            }
        }
    }
}
