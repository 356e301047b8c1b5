package io.binnacle.backend;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class DefragmentationTest {
    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);
    private final List<Throwable> fatal = new ArrayList<>();
    private final Queue<BackendView> views = new ArrayDeque<>();
    private final Path directory;
    private final BoltBackend backend;
    private Duration waited = Duration.ZERO;

    DefragmentationTest(@TempDir Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        backend = open("db");
    }

    @AfterEach
    void close() {
        views.forEach(BackendView::release);
        backend.close();
        assertThat(fatal).isEmpty();
    }

    @Test
    void aDefragmentationGivesBackWhatWasDeleted() throws Exception {
        for (int index = 1; index < 3000; index++) put(index, "v".repeat(500));
        backend.committer().onClose();
        for (int index = 1; index < 2900; index++) backend.delete(Bucket.KEY, RevisionKey.put(index + 1, 0));
        backend.entryApplied(3000, 3);
        backend.committer().onClose();
        long before = backend.sizeBytes();

        DefragmentJob job = defragment(() -> {});

        assertThat(waited).isZero();
        assertThat(job.bytesBefore()).isEqualTo(before);
        assertThat(job.bytesAfter()).isEqualTo(backend.sizeBytes()).isLessThan(before / 8);
        assertThat(Files.size(directory.resolve("db"))).isLessThan(before / 4);
        assertThat(Stores.contents(backend.view(), Bucket.KEY)).hasSize(100);
    }

    @Test
    void aDefragmentedFileIsHardlyLongerThanAFullCopy() throws Exception {
        for (int index = 1; index < 4000; index++) put(index, "v".repeat(100 + index % 300));
        backend.committer().onClose();
        for (int index = 1; index < 4000; index++) {
            if (index % 5 != 0) backend.delete(Bucket.KEY, RevisionKey.put(index + 1, 0)); // holes in every page
            if (index % 9 == 0) {
                backend.put(Bucket.LEASE, Bytes.utf8("lease" + index % 997), Bytes.utf8("l".repeat(90)));
            }
        }
        backend.entryApplied(4000, 3);
        backend.committer().onClose();
        BackendView before = backend.view();
        List<Map.Entry<Bytes, Bytes>> pairs = Stores.contents(before, Bucket.KEY);
        before.release();

        defragment(() -> {});

        assertThat(waited).isZero();
        BackendView after = backend.view();
        assertThat(Stores.contents(after, Bucket.KEY)).isEqualTo(pairs);
        try (BoltBackend copy = open("full-copy")) {
            for (Bucket bucket : Bucket.byName()) {
                after.scan(bucket, Bytes.EMPTY, null, (key, value) -> {
                    copy.put(bucket, key, value);
                    return true;
                });
            }
            copy.entryApplied(4000, 3);
            copy.committer().onClose();
            System.out.println("defragmented " + backend.sizeBytes() + " bytes, full copy " + copy.sizeBytes());
            assertThat(backend.sizeBytes()).isLessThan(copy.sizeBytes() * 11 / 10 + 8 * 4096);
        }
        after.release();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void viewsThatFollowItsOwnCommitsCostNoWaitAndNoSpace(int lag) throws Exception {
        fillSparsely();

        DefragmentJob job = defragment(() -> {
            views.add(backend.view());
            if (views.size() > lag + 1) views.remove().release();
        });

        assertThat(waited).isZero();
        assertThat(job.bytesAfter()).isLessThan(job.bytesBefore() * 4 / 5);
    }

    @Test
    void aDefragmentationWaitsForAnOldViewAndThenGivesAllBack() throws Exception {
        fillSparsely();
        views.add(backend.view());

        DefragmentJob job = defragment(() -> {
            if (waited.toSeconds() == 5 && !views.isEmpty()) views.remove().release();
        });

        assertThat(waited).hasSeconds(5);
        assertThat(job.bytesAfter()).isLessThan(job.bytesBefore() * 4 / 5);
    }

    @Test
    void aViewThatStaysHoldsUpEachPhaseOnlyOnce() throws Exception {
        fillSparsely();
        views.add(backend.view());

        DefragmentJob job = defragment(() -> {});

        assertThat(waited).hasSeconds(20);
        assertThat(job.bytesAfter()).isLessThan(job.bytesBefore() * 5 / 4);
    }

    /** Deletes a quarter of each page, which frees few pages. */
    private void fillSparsely() throws Exception {
        int keys = 24_000;
        for (int index = 1; index <= keys; index++) {
            put(index, "v".repeat(300));
            if (index % 1000 == 0) backend.committer().onClose();
        }
        for (int index = 4; index <= keys; index += 4) {
            backend.delete(Bucket.KEY, RevisionKey.put(index + 1, 0));
            backend.entryApplied(keys + index, 3);
            if (index % 1000 == 0) backend.committer().onClose();
        }
    }

    /** Runs a job to its end. Time passes only while it waits. */
    private DefragmentJob defragment(Runnable beforeStep) throws Exception {
        DefragmentJob job = backend.defragment();
        for (int step = 0; step < 1000 && job.state() == DefragmentJob.State.RUNNING; step++) {
            beforeStep.run();
            if (backend.committer().doWork() > 0) continue;
            time.advance(MILLISECONDS.toNanos(50));
            waited = waited.plusMillis(50);
        }
        assertThat(job.state()).isEqualTo(DefragmentJob.State.DONE);
        return job;
    }

    private BoltBackend open(String name) throws IOException, InterruptedException {
        BackendConfig config =
                BackendConfig.defaults(() -> {}, () -> {}, fatal::add).withInitialMapBytes(0);
        return BoltBackend.open(new SystemDisk(), directory.resolve(name), config, clock, () -> {});
    }

    private void put(long index, String value) {
        backend.put(Bucket.KEY, RevisionKey.put(index + 1, 0), Bytes.utf8(value));
        backend.entryApplied(index, 3);
    }
}
