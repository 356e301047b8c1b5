package io.binnacle.backend;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.BboltPages;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A backend on a file without checksums, as etcd leaves it. */
final class ScrubTest {
    private static final Path DB = Path.of("/db");
    private static final int RECORDS = 6000;
    private static final String MARK = "the marked value";

    private final Random random = new Random(Seed.value());
    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);
    private final SimDisk disk = new SimDisk(random);
    private final List<Throwable> fatal = new ArrayList<>();
    private final Map<Bytes, Bytes> records = new TreeMap<>();
    private final BoltBackend backend;

    ScrubTest() throws Exception {
        try (BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            for (Bucket bucket : Bucket.values()) writer.createBucket(bucket.bucketName());
            writer.createBucket(Bytes.utf8("unknown"));
            writer.fillPercent(Bucket.KEY.bucketName(), 0.9);
            for (int main = 1; main <= RECORDS; main++) {
                String value = "v".repeat(random.nextInt(main % 100 == 0 ? 20_000 : 2000));
                records.put(RevisionKey.put(main, 0), Bytes.utf8(main == RECORDS / 2 ? MARK : value));
                writer.put(Bytes.utf8("unknown"), Bytes.utf8("k" + main), Bytes.EMPTY);
            }
            records.forEach((key, value) -> writer.put(Bucket.KEY.bucketName(), key, value));
            writer.commit();
        }
        disk.write(DB, Bytes.of(BboltPages.of(disk.read(DB, Integer.MAX_VALUE).toByteArray())));
        backend = BoltBackend.open(disk, DB, BackendConfig.defaults(() -> {}, () -> {}, fatal::add), clock, () -> {});
        backend.load((key, value) -> {});
    }

    @AfterEach
    void close() {
        backend.close();
        assertThat(fatal).isEmpty();
    }

    private void run(long nanos, Runnable afterStep) throws Exception {
        long end = clock.nanoTime() + nanos;
        while (backend.committer().nextDeadlineNanos() <= end) {
            time.advance(Math.max(0, backend.committer().nextDeadlineNanos() - clock.nanoTime()));
            backend.committer().doWork();
            afterStep.run();
        }
        time.advance(end - clock.nanoTime());
    }

    private void assertSummed() {
        assertThat(backend.unsummedBytes()).isZero();
        BackendView view = backend.view();
        assertThat(Stores.contents(view, Bucket.KEY)).isEqualTo(List.copyOf(records.entrySet()));
        view.release();
        backend.close();
        try (BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults());
                BoltSnapshot state = file.snapshot()) {
            assertThat(file.check(state)).isEmpty();
            assertThat(file.unsummedBytes()).as("by a new count").isZero();
        }
    }

    @Test
    void everyPageGetsAChecksumAndTheFileHardlyGrows() throws Exception {
        long before = backend.sizeBytes();
        assertThat(backend.unsummedBytes()).isGreaterThan(before * 99 / 100);

        run(MINUTES.toNanos(2), () -> {});

        assertThat(backend.sizeBytes()).isLessThan(before * 103 / 100);
        assertSummed();
    }

    @Test
    void writesBetweenTheStepsLeaveNoPageOut() throws Exception {
        long[] index = {0};
        run(MINUTES.toNanos(2), () -> {
            if (backend.unsummedBytes() == 0) return;
            for (int change = 0; change < 5; change++) {
                Bytes old = RevisionKey.put(1 + random.nextInt(RECORDS), 0);
                if (records.remove(old) != null) backend.delete(Bucket.KEY, old);
            }
            Bytes fresh = RevisionKey.put(RECORDS + ++index[0], 0);
            records.put(fresh, Bytes.utf8("new"));
            backend.put(Bucket.KEY, fresh, Bytes.utf8("new"));
            backend.entryApplied(index[0], 1);
        });

        assertThat(index[0]).isGreaterThan(100);
        assertSummed();
    }

    @Test
    void anOldViewHoldsThePassUpInsteadOfDoublingTheFile() throws Exception {
        long before = backend.sizeBytes();
        BackendView old = backend.view();

        run(MINUTES.toNanos(2), () -> {});

        assertThat(backend.sizeBytes()).isLessThan(before * 105 / 100);
        old.release();
        run(MINUTES.toNanos(2), () -> {});
        assertSummed();
    }

    @Test
    void aLaterPassFindsDamageThatNobodyReadsAndForgetsItOnceItIsGone() throws Exception {
        run(MINUTES.toNanos(2), () -> {});
        long commits = backend.fileStates();
        assertThat(backend.committer().nextDeadlineNanos()).isGreaterThan(clock.nanoTime() + SECONDS.toNanos(300));

        String text = new String(disk.read(DB, Integer.MAX_VALUE).toByteArray(), StandardCharsets.ISO_8859_1);
        List<Integer> copies = List.of(text.indexOf(MARK), text.lastIndexOf(MARK)).stream()
                .distinct()
                .toList();
        for (int at : copies) disk.flipBit(DB, at, 0);
        run(MINUTES.toNanos(60), () -> {});
        assertThat(backend.damage()).hasMessageEndingWith("does not match its checksum");

        for (int at : copies) disk.flipBit(DB, at, 0);
        run(MINUTES.toNanos(60), () -> {});
        assertThat(backend.damage()).isNull();
        assertThat(backend.fileStates())
                .as("a pass that only checks writes nothing")
                .isEqualTo(commits);
    }
}
