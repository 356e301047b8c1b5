package io.binnacle.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log that fails while starting a new segment still releases every file when it is closed. */
class FailedCutTest {

    private static final Path DIRECTORY = Path.of("/d/wal");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyFileIsReleasedWhicheverStepFails(boolean prepared) throws IOException {
        int step = 1;
        while (fails(prepared, step)) step++;
        assertThat(step).as("disk operations in a cut").isGreaterThan(5);
    }

    private static boolean fails(boolean prepared, int step) throws IOException {
        SimDisk disk = new SimDisk(new Random(1));
        disk.createDirectories(Path.of("/d"));
        boolean failed = false;
        try (Wal wal = Wal.create(disk, DIRECTORY, Bytes.utf8("ids"), new WalConfig(16_384, 4_000))) {
            if (prepared) wal.pipeline().doWork();
            wal.append(null, List.of(new Entry(0, false, 1, 1, Bytes.of(new byte[40_000]))));
            long failing = disk.operations() + step;
            disk.faults(operation -> operation.number() == failing ? new DiskFault.IoError() : null);
            try {
                wal.flush();
            } catch (IOException cause) {
                failed = true;
            }
            disk.faults(unused -> null);
        }
        for (String name : disk.list(DIRECTORY)) {
            try (DiskFile file = disk.open(DIRECTORY.resolve(name), Disk.Open.WRITE)) {
                assertThat(file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE))
                        .as("%s is unlocked after step %d failed", name, step)
                        .isTrue();
            }
        }
        return failed;
    }
}
