package io.binnacle.backend;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A file without checksums, whose leaves are mostly too full for one. */
final class ScrubQuotaTest {
    private static final Path DB = Path.of("/db");
    private static final int FULL_LEAVES = 1000;
    private static final long FULL_BYTES = FULL_LEAVES * 4096L;

    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);
    private final SimDisk disk = new SimDisk(new Random(Seed.value()));

    ScrubQuotaTest() throws Exception {
        try (BoltFile file = BoltFile.open(disk, DB, BoltOptions.defaults().withChecksums(false))) {
            BoltWriter writer = file.begin();
            for (Bucket bucket : Bucket.values()) writer.createBucket(bucket.bucketName());
            for (int main = 1; main <= 2 * FULL_LEAVES + 200; main++) {
                int length = main <= 2 * FULL_LEAVES ? 2005 : 1900;
                writer.put(Bucket.KEY.bucketName(), RevisionKey.put(main, 0), Bytes.of(new byte[length]));
            }
            writer.commit();
        }
    }

    /** Returns the backend after its first pass. */
    private BoltBackend scrubbed(long quotaBytes) throws Exception {
        BackendConfig config =
                BackendConfig.defaults(() -> {}, () -> {}, cause -> {}).withQuotaBytes(quotaBytes);
        BoltBackend backend = BoltBackend.open(disk, DB, config, clock, () -> {});
        backend.load((key, value) -> {});
        stepsWithin(backend, MINUTES.toNanos(2));
        return backend;
    }

    private int stepsWithin(BoltBackend backend, long nanos) throws Exception {
        long end = clock.nanoTime() + nanos;
        int steps = 0;
        while (backend.committer().nextDeadlineNanos() <= end) {
            time.advance(Math.max(0, backend.committer().nextDeadlineNanos() - clock.nanoTime()));
            steps += backend.committer().doWork();
        }
        return steps;
    }

    @Test
    void aboveHalfOfTheQuotaOnlyPagesWithRoomAreRewrittenAndLaterPassesAreSlow() throws Exception {
        try (BoltBackend backend = scrubbed(2 * FULL_BYTES)) {
            assertThat(backend.unsummedBytes()).isEqualTo(FULL_BYTES);
            long commits = backend.fileStates();
            assertThat(backend.committer().nextDeadlineNanos()).isGreaterThan(clock.nanoTime() + MINUTES.toNanos(5));

            time.advance(backend.committer().nextDeadlineNanos() - clock.nanoTime());
            assertThat(stepsWithin(backend, SECONDS.toNanos(10))).isBetween(10, 11);
            stepsWithin(backend, MINUTES.toNanos(60));
            assertThat(backend.fileStates()).isEqualTo(commits);
        }
    }

    @Test
    void growthEndsAtHalfOfTheQuotaAndGoesOnWithALargerOne() throws Exception {
        long half = FULL_BYTES * 3 / 2;
        try (BoltBackend backend = scrubbed(2 * half)) {
            assertThat(backend.sizeBytes()).isBetween(half, half * 103 / 100);
            assertThat(backend.unsummedBytes()).isPositive();
        }
        try (BoltBackend backend = scrubbed(4 * half)) {
            assertThat(backend.unsummedBytes()).isZero();
        }
    }
}
