package io.binnacle.backend;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoltBackendTest {
    private final Disk disk = new SystemDisk();
    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);
    private final List<Throwable> fatal = new ArrayList<>();
    private int wakes;
    private final BackendConfig config =
            BackendConfig.defaults(() -> wakes++, () -> {}, fatal::add).withInitialMapBytes(0);

    private final Path directory;
    private BoltBackend backend;

    BoltBackendTest(@TempDir Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        backend = open("db");
    }

    @AfterEach
    void close() {
        backend.close();
        assertThat(fatal).isEmpty();
    }

    private BoltBackend open(String name) throws IOException, InterruptedException {
        return BoltBackend.open(disk, directory.resolve(name), config, clock, () -> {});
    }

    private void put(long index, String value) {
        backend.put(Bucket.KEY, RevisionKey.put(index + 1, 0), Bytes.utf8(value));
        backend.entryApplied(index, 3);
    }

    /** A database as of entry 70, with one pair. */
    private void makeReceived(String name) throws Exception {
        try (BoltBackend received = open(name)) {
            received.put(Bucket.AUTH, Bytes.utf8("k"), Bytes.utf8("received"));
            received.entryApplied(70, 9);
            received.committer().onClose();
        }
    }

    @Test
    void aFreshFileHasTheBucketsOfEtcd() {
        try (Checkpoint checkpoint = backend.checkpoint()) {
            assertThat(checkpoint.state()).isEqualTo(Checkpoint.State.READY);
            assertThat(checkpoint.bucketNames().stream().map(Bytes::toUtf8))
                    .containsExactly(
                            "alarm",
                            "auth",
                            "authRoles",
                            "authUsers",
                            "cluster",
                            "key",
                            "lease",
                            "members",
                            "members_removed",
                            "meta");
        }
    }

    @Test
    void aBufferIsCommittedAHundredMillisecondsAfterItsFirstWrite() throws Exception {
        put(1, "a");
        time.advance(MILLISECONDS.toNanos(99));
        assertThat(backend.committer().doWork()).isZero();
        assertThat(backend.consistentIndex()).isZero();

        time.advance(MILLISECONDS.toNanos(1));
        assertThat(backend.committer().nextDeadlineNanos()).isLessThanOrEqualTo(clock.nanoTime());
        assertThat(backend.committer().doWork()).isEqualTo(1);
        assertThat(backend.consistentIndex()).isEqualTo(1);
        assertThat(backend.consistentTerm()).isEqualTo(3);
        assertThat(backend.uncommittedBytes()).isZero();
    }

    @Test
    void theNextCommitReusesThePagesThatACommitFreed() throws Exception {
        String value = "v".repeat(30_000);
        for (int index = 1; index <= 100; index++) put(index, value);
        backend.committer().onClose();
        for (int index = 1; index <= 100; index++) backend.delete(Bucket.KEY, RevisionKey.put(index + 1, 0));
        backend.maintained();
        backend.committer().onClose();
        long size = backend.sizeBytes();

        for (int index = 101; index <= 190; index++) put(index, value);
        backend.committer().onClose();

        assertThat(backend.sizeBytes()).isEqualTo(size);
    }

    @Test
    void whatBelongsToNoEntryIsCommittedWithIndexAndTermOfTheLast() throws Exception {
        put(1, "a");
        backend.put(Bucket.AUTH, Bytes.utf8("k"), Bytes.utf8("v"));
        backend.maintained();
        long before = backend.fileStates();
        backend.committer().onClose();
        assertThat(backend.fileStates()).isGreaterThan(before);
        assertThat(backend.consistentIndex()).isEqualTo(1);
        assertThat(backend.consistentTerm()).isEqualTo(3);
        assertThat(backend.view().get(Bucket.AUTH, Bytes.utf8("k"))).isEqualTo(Bytes.utf8("v"));
    }

    @Test
    void anEntryUnderWayIsNeverCutInHalf() throws Exception {
        long scrub = backend.committer().nextDeadlineNanos();
        put(1, "a");
        backend.put(Bucket.KEY, RevisionKey.put(3, 0), Bytes.utf8("half"));
        time.advance(MILLISECONDS.toNanos(1000));
        assertThat(backend.committer().doWork()).isZero();
        assertThat(backend.committer().nextDeadlineNanos())
                .as("it can only wait")
                .isEqualTo(scrub);

        backend.put(Bucket.KEY, RevisionKey.put(3, 1), Bytes.utf8("whole"));
        backend.entryApplied(2, 3);
        assertThat(backend.committer().doWork()).isEqualTo(1);
        assertThat(backend.consistentIndex()).isEqualTo(2);
    }

    @Test
    void theEndOfAnEntryWakesACommitterThatCouldNotBeToldItsDeadline() throws Exception {
        long scrub = backend.committer().nextDeadlineNanos();
        put(1, "a");
        assertThat(wakes).isEqualTo(1);
        long deadline = backend.committer().nextDeadlineNanos();
        put(2, "b");
        assertThat(wakes).as("it knows when to come").isEqualTo(1);

        backend.put(Bucket.KEY, RevisionKey.put(4, 0), Bytes.utf8("c"));
        assertThat(backend.committer().nextDeadlineNanos()).isEqualTo(scrub);
        backend.entryApplied(3, 3);
        assertThat(wakes).isEqualTo(2);
        assertThat(backend.committer().nextDeadlineNanos()).isEqualTo(deadline);
    }

    @Test
    void aViewOutlivesCommitsThatChangeWhatItSaw() throws Exception {
        backend.put(Bucket.LEASE, Bytes.utf8("l"), Bytes.utf8("old"));
        put(1, "a");
        BackendView before = backend.view();
        for (int index = 2; index < 50; index++) {
            backend.put(Bucket.LEASE, Bytes.utf8("l"), Bytes.utf8("new" + index));
            backend.delete(Bucket.KEY, RevisionKey.put(2, 0));
            put(index, "b".repeat(3000));
            time.advance(MILLISECONDS.toNanos(100));
            assertThat(backend.committer().doWork()).isEqualTo(1);
        }

        assertThat(before.get(Bucket.LEASE, Bytes.utf8("l"))).isEqualTo(Bytes.utf8("old"));
        assertThat(before.get(Bucket.KEY, RevisionKey.put(2, 0))).isEqualTo(Bytes.utf8("a"));
        assertThat(Stores.contents(before, Bucket.KEY)).hasSize(1);
        before.release();
        assertThat(before.acquire()).isFalse();
        assertThat(backend.view().get(Bucket.KEY, RevisionKey.put(2, 0))).isNull();
    }

    @Test
    void aCheckpointIsTheStateOfItsEntryThoughLaterOnesWait() throws Exception {
        put(1, "a");
        Checkpoint first = backend.checkpoint();
        put(2, "b");
        Checkpoint second = backend.checkpoint();
        put(3, "c");
        time.advance(MILLISECONDS.toNanos(500));
        List<Long> settled = new ArrayList<>();
        first.onSettled(() -> settled.add(backend.consistentIndex()));
        second.onSettled(() -> settled.add(backend.consistentIndex()));
        backend.committer().onClose();

        assertThat(settled).containsExactly(1L, 2L);
        assertThat(Stores.contents(first, Bucket.KEY)).hasSize(1);
        assertThat(Stores.contents(second, Bucket.KEY)).hasSize(2);
        first.close();
        second.close();
    }

    @Test
    void oneCheckpointTooManyFailsAndHarmsNobody() throws Exception {
        put(1, "a");
        List<Checkpoint> open = new ArrayList<>();
        for (int at = 0; at < Checkpoint.OPEN_MAX; at++) open.add(backend.checkpoint());

        try (Checkpoint oneMore = backend.checkpoint()) {
            assertThat(oneMore.state()).isEqualTo(Checkpoint.State.FAILED);
        }
        put(2, "b");
        backend.committer().onClose();
        assertThat(open).allSatisfy(each -> assertThat(each.state()).isEqualTo(Checkpoint.State.READY));
        open.removeLast().close();
        try (Checkpoint next = backend.checkpoint()) {
            assertThat(next.state()).isEqualTo(Checkpoint.State.READY);
        }
        open.forEach(Checkpoint::close);
    }

    @Test
    void afterAnErrorNothingMoreIsCommitted() throws Exception {
        put(1, "a");
        Checkpoint first = backend.checkpoint();
        first.onSettled(() -> {
            throw new AssertionError("broken");
        });
        put(2, "b");

        assertThatThrownBy(() -> backend.committer().doWork()).isInstanceOf(AssertionError.class);
        backend.committer().onClose();

        assertThat(backend.consistentIndex()).isEqualTo(1);
        assertThat(fatal).singleElement().isInstanceOf(AssertionError.class);
        fatal.clear();
        first.close();
    }

    @Test
    void theImageOfACheckpointIsADatabaseOfItsOwn() throws Exception {
        for (int index = 1; index < 500; index++) put(index, "v" + index);
        backend.committer().onClose();
        Path copy = directory.resolve("copy");
        try (Checkpoint checkpoint = backend.checkpoint();
                DiskFile target = disk.open(copy, Disk.Open.CREATE_NEW)) {
            ByteBuffer piece = ByteBuffer.allocate(1000);
            for (long offset = 0; offset < checkpoint.lengthBytes(); ) {
                int copied = checkpoint.copyTo(offset, piece.clear());
                target.write(offset, piece.flip());
                offset += copied;
            }
        }
        try (BoltFile file = BoltFile.open(disk, copy, BoltOptions.defaults());
                BoltSnapshot snapshot = file.snapshot()) {
            assertThat(file.check(snapshot)).isEmpty();
        }
        try (BoltBackend other = open("copy")) {
            assertThat(other.consistentIndex()).isEqualTo(499);
            Stores.assertSame(other.view(), backend.view());
        }
    }

    @Test
    void aReplacedFileShowsAtOnceAndTheOldOneLivesWithItsReaders() throws Exception {
        makeReceived("received");
        put(1, "a");
        backend.committer().onClose();
        put(2, "dropped");
        BackendView old = backend.view();
        Checkpoint waiting = backend.checkpoint();
        DefragmentJob job = backend.defragment();

        backend.replace(directory.resolve("received"));

        assertThat(waiting.state()).isEqualTo(Checkpoint.State.FAILED);
        assertThat(job.state()).isEqualTo(DefragmentJob.State.FAILED);
        assertThat(backend.appliedIndex()).isEqualTo(70);
        assertThat(backend.consistentTerm()).isEqualTo(9);
        assertThat(backend.uncommittedBytes()).isZero();
        assertThat(backend.view().get(Bucket.AUTH, Bytes.utf8("k"))).isEqualTo(Bytes.utf8("received"));
        assertThat(backend.view().get(Bucket.KEY, RevisionKey.put(2, 0))).isNull();
        assertThat(old.get(Bucket.KEY, RevisionKey.put(2, 0))).isEqualTo(Bytes.utf8("a"));
        assertThat(old.get(Bucket.KEY, RevisionKey.put(3, 0))).isEqualTo(Bytes.utf8("dropped"));
        old.release();
        assertThat(Files.exists(directory.resolve("received"))).isFalse();
        put(71, "after");
        backend.committer().onClose();
        assertThat(backend.consistentIndex()).isEqualTo(71);
    }

    @Test
    void aFileThatIsOpenAlreadyIsTakenOverUnderItsNewName() throws Exception {
        makeReceived("tmp1");
        put(1, "dropped");
        BoltBackend opened = open("tmp1");
        Object fileKey = disk.fileKey(directory.resolve("tmp1"));
        Files.move(directory.resolve("tmp1"), directory.resolve("received"));

        assertThat(backend.replace(directory.resolve("received"), opened, fileKey))
                .isTrue();

        assertThat(backend.appliedIndex()).isEqualTo(70);
        assertThat(backend.openStates()).isEqualTo(1);
        put(71, "after");
        backend.committer().onClose();
        backend.close();
        backend = open("db"); // the lock has been released
        assertThat(backend.consistentIndex()).isEqualTo(71);
        assertThat(backend.view().get(Bucket.AUTH, Bytes.utf8("k"))).isEqualTo(Bytes.utf8("received"));
        assertThat(backend.view().get(Bucket.KEY, RevisionKey.put(72, 0))).isEqualTo(Bytes.utf8("after"));
        assertThat(directory.resolve("received")).doesNotExist();
    }

    @Test
    void aSecondOpenerWaitsForTheLock() throws Exception {
        Thread opener = Thread.ofPlatform().start(() -> {
            try {
                open("db").close();
            } catch (InterruptedException | IOException e) {
                throw new IllegalStateException(e);
            }
        });
        assertThat(opener.join(Duration.ofMillis(200))).isFalse();
        backend.close();
        assertThat(opener.join(Duration.ofSeconds(10))).isTrue();
        backend = open("db");
    }
}
