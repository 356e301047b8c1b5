package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.Put;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.PageCacheDisk;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.mvcc.index.KeyRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What work on a whole store reads from the disk. The store has 80 MB, which counts as large. */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("slow")
class LargeStoreTest {
    private static final int KEYS = 4_000;
    private static final Bytes VALUE = Bytes.of(new byte[20_000]);
    private static final long BYTES = (long) KEYS * VALUE.length();

    private final SimTime time = new SimTime();
    private final Clock clock = new SimClock(time, 0);
    private final List<CompactionEnd> ends = new ArrayList<>();
    private long waits;
    private final PageCacheDisk disk = new PageCacheDisk(new SystemDisk(), () -> waits++);

    private Path path;
    private Backend backend;
    private MvccStore store;

    @BeforeEach
    void fill(@TempDir Path directory) throws Exception {
        path = directory.resolve("db");
        open();
        put(0, KEYS);
    }

    @AfterEach
    void close() {
        backend.close();
    }

    @Test
    void aStartVisitsEachPageOnceAndFindsTheFreeOnes() throws Exception {
        put(100, 600);
        compact();
        backend.close();
        long before = disk.reads();
        long used;
        try (BoltFile walked = BoltFile.open(disk, path, BoltOptions.defaults())) {
            used = walked.sizeInUseBytes();
        }
        long oneWalk = disk.reads() - before;

        open();

        assertThat(disk.reads() - before - oneWalk).isBetween(oneWalk, oneWalk + 100);
        read(view -> assertThat(view.index().countWithDeleted(KeyRange.ALL)).isEqualTo(KEYS));
        assertThat(backend.sizeInUseBytes()).isEqualTo(used).isLessThan(backend.sizeBytes() - BYTES / 10);
        assertThat(backend.usedBytes()).isEqualTo(used);
    }

    @Test
    void aCompactionReadsOnlyWhatGoesUntilSomebodyAsksForItsHash() throws Exception {
        put(1_000, 1_050);
        put(3_000, 3_050);
        assertThat(compact()).isLessThan(BYTES / 15);
        assertThat(ends.getLast().deleted()).isEqualTo(100);
        assertThat(store.compactionHashes().all()).isEmpty();

        read(view -> store.hash(view, view.compactRevision()));
        put(0, 1);
        HashAnswer.Hash scanned = (HashAnswer.Hash) read(view -> store.hash(view, 0));
        assertThat(compact()).isGreaterThan(BYTES);
        assertThat(store.compactionHashes().all())
                .extracting(CompactionHashes.Stored::hash)
                .containsExactly(scanned.hash());
    }

    @Test
    void aHashReadsAheadAndLeavesTheCacheAsItWas() {
        disk.evict(0, backend.sizeBytes());
        read(view -> Check.present(KvExecutor.get(view, key(2_000), view.revision())));
        long fetched = disk.fetchedBytes();
        waits = 0;

        read(view -> store.hash(view, 0));

        assertThat(disk.fetchedBytes() - fetched).isBetween(BYTES, backend.sizeBytes());
        assertThat(waits).isLessThan(KEYS / 20);
        assertThat(disk.cachedBytes()).isLessThan(BYTES / 50);
        waits = 0;
        read(view -> Check.present(KvExecutor.get(view, key(2_000), view.revision())));
        assertThat(waits).isZero();
    }

    @Test
    void slicesDoNotDependOnHowFarACompactionHasCome() throws Exception {
        put(500, 700);
        store.compact(store.revision() - 50);
        List<HashSlice> before = slices();
        finishCompaction();
        assertThat(slices()).hasSize(10).isEqualTo(before);

        put(0, 1_000);
        store.compact(store.revision());
        assertThat(this.<Boolean>read(view -> store.hashSlice(view, 0, 0, () -> {}) == null))
                .as("a slice gives up rather than read all that a compaction has yet to delete")
                .isTrue();
    }

    @Test
    void aDefragmentationLeavesTheValuesThatStayUnread() throws Exception {
        put(0, 400);
        compact();
        HashAnswer before = read(view -> store.hash(view, 0));
        disk.evict(0, backend.sizeBytes());
        long fetched = disk.fetchedBytes();

        DefragmentJob job = backend.defragment();
        for (int step = 0; step < 1_000 && job.state() == DefragmentJob.State.RUNNING; step++) commit();

        assertThat(job.state()).isEqualTo(DefragmentJob.State.DONE);
        assertThat(backend.sizeBytes()).isLessThan(BYTES * 104 / 100);
        assertThat(disk.fetchedBytes() - fetched).isLessThan(BYTES / 4);
        assertThat(this.<HashAnswer>read(view -> store.hash(view, 0))).isEqualTo(before);
    }

    private void open() throws Exception {
        backend = BoltBackend.open(
                disk, path, BackendConfig.defaults(() -> {}, () -> {}, failure -> {}), clock, () -> {});
        store = MvccStore.restore(backend, new MvccConfig(1000, 0, new StoreCounts(), ends::add), (key, lease) -> {});
    }

    private static Bytes key(int number) {
        return Bytes.utf8("key" + number);
    }

    private void put(int from, int to) throws Exception {
        KvExecutor executor = new KvExecutor(store, new NoLeases());
        for (int number = from; number < to; number++) {
            executor.put(new Put(key(number), VALUE, 0, false, false, false));
            if (number % 1_000 == 999) commit();
        }
        commit();
    }

    private void commit() throws Exception {
        backend.entryApplied(store.revision(), 1);
        time.advance(TimeUnit.SECONDS.toNanos(1));
        backend.committer().doWork();
    }

    /** Compacts all history, with nothing cached. Returns the bytes that were read from the disk. */
    private long compact() throws Exception {
        disk.evict(0, backend.sizeBytes());
        long before = disk.fetchedBytes();
        store.compact(store.revision());
        finishCompaction();
        return disk.fetchedBytes() - before;
    }

    private void finishCompaction() throws Exception {
        Agent compactor = store.compactor(clock, () -> {});
        int before = ends.size();
        for (int turn = 0; turn < 100 && ends.size() == before; turn++) {
            MvccView view = store.view();
            compactor.doWork();
            view.release();
            store.maintain();
            commit();
        }
        assertThat(ends).hasSize(before + 1);
    }

    private List<HashSlice> slices() {
        return read(view -> {
            List<HashSlice> all = new ArrayList<>();
            for (long from = 0; from <= view.revision(); from = all.getLast().next()) {
                all.add(Check.present(store.hashSlice(view, 0, from, () -> {})));
            }
            return all;
        });
    }

    private <T> T read(Function<MvccView, T> reading) {
        MvccView view = store.view();
        try {
            return reading.apply(view);
        } finally {
            view.release();
        }
    }
}
