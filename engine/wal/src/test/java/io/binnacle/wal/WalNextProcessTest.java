package io.binnacle.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process dies at an arbitrary disk mutation, the next one resumes from the page cache, and power is lost later. */
class WalNextProcessTest {

    private static final Path DIRECTORY = Path.of("/m/wal");
    private static final WalSnapshot START = new WalSnapshot(0, 0, null);
    private static final WalConfig SMALL = new WalConfig(16_384, 4_000);
    private static final int STEPS = 40;

    private final long seed = Seed.value();
    private final List<Entry> submitted = new ArrayList<>();
    private int acknowledged;
    private boolean struck;

    /**
     * A disk failure leaves cached data that will never be written; a killed process leaves cached data that is still
     * dirty.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingAcknowledgedIsLost(boolean killed) throws IOException {
        DiskFault fault = killed ? new DiskFault.PowerLoss() : new DiskFault.IoError();
        int at = 0;
        struck = true;
        while (struck) {
            at++;
            String context = "seed " + seed + ", operation " + at;
            Random random = new Random(seed + at);
            SimDisk disk = new SimDisk(random);
            disk.createDirectories(Path.of("/m"));
            disk.syncDirectory(Path.of("/"));
            submitted.clear();
            acknowledged = 0;
            struck = false;
            lives(disk, fault, at, STEPS, context);
            boolean early = struck;
            int opening = 1 + random.nextInt(8);
            lives(disk, new DiskFault.IoError(), opening, 3, context + ", then " + opening);
            assertThat(lives(disk, fault, Integer.MAX_VALUE, 3, context))
                    .as(context)
                    .isTrue();
            disk.powerLoss(random);
            assertThat(lives(disk, fault, Integer.MAX_VALUE, 0, context + " after the power failed"))
                    .isTrue();
            struck = early;
        }
        assertThat(at).isGreaterThan(STEPS);
    }

    /** Runs one process until it finishes or hits the injected fault, and returns whether it finished. */
    private boolean lives(SimDisk disk, DiskFault fault, int faultAt, int steps, String context) throws IOException {
        int[] changes = {0};
        disk.faults(operation -> {
            if (!operation.kind().mutates() || ++changes[0] != faultAt) return null;
            struck = true;
            return fault;
        });
        try {
            Wal wal = WalReading.exists(disk, DIRECTORY)
                    ? Wal.open(disk, DIRECTORY, START, SMALL)
                    : Wal.create(disk, DIRECTORY, Bytes.utf8("whose log"), SMALL);
            List<Entry> found = wal.contents().entries();
            assertThat(found.size()).as(context).isBetween(acknowledged, submitted.size());
            assertThat(found).as(context).isEqualTo(submitted.subList(0, found.size()));
            submitted.subList(found.size(), submitted.size()).clear();
            acknowledged = found.size(); // a process treats all recovered entries as durable
            for (int step = 0; step < steps; step++) {
                wal.pipeline().doWork();
                submitted.add(new Entry(0, false, 1, submitted.size() + 1, Bytes.of(new byte[1_500])));
                wal.append(new HardState(1, 7, acknowledged), List.of(submitted.getLast()));
                wal.flush();
                acknowledged = submitted.size();
            }
            return true;
        } catch (IOException failed) {
            assertThat(failed).as(context).hasMessageContaining("/m");
            return false;
        } finally {
            disk.faults(unused -> null);
            disk.processCrash();
        }
    }
}
