package io.binnacle.backend;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltException;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests installing a received database while other operations affect it and the database it replaces. */
class ReceivedDatabaseTest {

    private static final Path DATABASE = Path.of("/d/db");
    private static final Path RECEIVED = Path.of("/d/0000000000000046.snap.db");
    private static final Bytes KEY = Bytes.utf8("k");

    private final SimDisk disk = new SimDisk(new Random(1));
    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);
    private final List<Throwable> fatal = new ArrayList<>();
    private final BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, fatal::add)
            .withInitialMapBytes(0)
            .with(new BackendConfig.Sizes(64 << 20, 4 << 20, 8 << 20, 4));

    ReceivedDatabaseTest() throws IOException {
        disk.createDirectories(Check.present(DATABASE.getParent()));
    }

    private BoltBackend open(Path path) throws IOException, InterruptedException {
        return BoltBackend.open(disk, path, config, clock, () -> {});
    }

    /** A database as of entry 70. */
    private void make(Path path, String value) throws Exception {
        try (BoltBackend made = open(path)) {
            made.put(Bucket.AUTH, KEY, Bytes.utf8(value));
            made.entryApplied(70, 9);
            made.committer().onClose();
        }
    }

    private static void assertHolds(BoltBackend backend, String value) {
        BackendView view = backend.view();
        assertThat(view.get(Bucket.AUTH, KEY)).isEqualTo(Bytes.utf8(value));
        view.release();
    }

    @Test
    void aReadErrorWhileOpeningLeavesTheFileUnlocked() throws Exception {
        make(RECEIVED, "first");
        int failures = 0;
        for (boolean opened = false; !opened; ) {
            int[] left = {failures};
            disk.faults(operation -> operation.kind() == DiskOperation.Kind.PAGE_READ && left[0]-- == 0
                    ? new DiskFault.IoError()
                    : null);
            try {
                BoltBackend.openReceived(disk, RECEIVED, config, clock).close();
                opened = true;
            } catch (BoltException failed) {
                assertThat(failed).hasMessageContaining("Input/output error");
                failures++;
            }
        }
        assertThat(failures).isPositive();
    }

    @Test
    void anotherTransferOfTheSameSnapshotMayTakeItsNameAtAnyMoment() throws Exception {
        for (DiskOperation.Kind moment : List.of(DiskOperation.Kind.OPEN, DiskOperation.Kind.SYNC)) {
            make(RECEIVED, "first");
            Path other = Path.of("/d/tmp2");
            make(other, "second");
            BoltBackend backend = open(DATABASE);
            BoltBackend opened = BoltBackend.openReceived(disk, RECEIVED, config, clock);
            disk.faults(operation -> {
                if (operation.kind() != moment || !operation.path().equals(RECEIVED)) return null;
                disk.faults(unused -> null);
                try {
                    disk.rename(other, RECEIVED);
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
                return null;
            });

            assertThat(backend.replace(RECEIVED, opened, disk.fileKey(RECEIVED)))
                    .as("%s", moment)
                    .isFalse();

            assertHolds(backend, "second");
            backend.put(Bucket.AUTH, KEY, Bytes.utf8("after"));
            backend.entryApplied(71, 9);
            backend.committer().onClose();
            backend.close();
            try (BoltBackend again = open(DATABASE)) {
                assertThat(again.consistentIndex())
                        .as("what was committed is in the file that has the name")
                        .isEqualTo(71);
                assertHolds(again, "after");
            }
            disk.delete(DATABASE);
        }
    }

    @Test
    void aDefragmentationUnderWayEndsWithItsFileAndTheReceivedOneStaysWhole() throws Exception {
        int steps = 0;
        DefragmentJob.State state = DefragmentJob.State.RUNNING;
        for (; state == DefragmentJob.State.RUNNING; steps++) {
            make(RECEIVED, "received");
            BoltBackend backend = open(DATABASE);
            for (int index = 1; index < 400; index++) {
                backend.put(Bucket.KEY, RevisionKey.put(index + 1, 0), Bytes.utf8("v".repeat(500)));
                backend.entryApplied(index, 3);
            }
            backend.committer().onClose();
            for (int index = 1; index < 380; index++) backend.delete(Bucket.KEY, RevisionKey.put(index + 1, 0));
            backend.entryApplied(400, 3);
            backend.committer().onClose();
            DefragmentJob job = backend.defragment();
            for (int step = 0; step < steps; step++) step(backend);
            state = job.state();

            backend.replace(RECEIVED);

            assertThat(job.state())
                    .isEqualTo(state == DefragmentJob.State.RUNNING ? DefragmentJob.State.FAILED : state);
            assertThat(backend.defragmenting()).isFalse();
            for (int step = 0; step < 5; step++) step(backend);
            DefragmentJob next = backend.defragment();
            while (next.state() == DefragmentJob.State.RUNNING) step(backend);
            assertHolds(backend, "received");
            assertThat(backend.consistentIndex()).isEqualTo(70);
            backend.close();
            try (BoltBackend again = open(DATABASE)) {
                assertHolds(again, "received");
                BackendView view = again.view();
                assertThat(Stores.contents(view, Bucket.KEY)).isEmpty();
                view.release();
            }
            disk.delete(DATABASE);
        }
        assertThat(state).isEqualTo(DefragmentJob.State.DONE);
        assertThat(steps).isGreaterThan(5);
        assertThat(fatal).isEmpty();
    }

    private void step(Backend backend) throws Exception {
        backend.committer().doWork();
        time.advance(MILLISECONDS.toNanos(20));
    }
}
