package io.binnacle.backend;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Crc32c;
import io.binnacle.base.Seed;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BoltBackendModelTest {
    private static final int ENTRIES = Seed.count(700);

    private final Disk disk = new SystemDisk();
    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);

    private final Path database;

    BoltBackendModelTest(@TempDir Path directory) {
        database = directory.resolve("db");
    }

    private record Pair(BackendView real, BackendView model, long main) {}

    @Test
    void aRandomHistoryReadsLikeTheModelInEveryView() throws Exception {
        long seed = Seed.value();
        Random random = new Random(seed);
        History history = new History(seed);
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, cause -> {})
                .with(new BackendConfig.Sizes(1 << 20, 4 << 10, 16 << 10, 1 + random.nextInt(20)))
                .withInitialMapBytes(0);
        ModelBackend model = new ModelBackend();
        BoltBackend real = BoltBackend.open(disk, database, config, clock, () -> {});
        Deque<Pair> views = new ArrayDeque<>();
        for (int entry = 0; entry < ENTRIES; entry++) {
            history.entry(real, model);
            time.advance(MILLISECONDS.toNanos(random.nextInt(30)));
            if (random.nextInt(5) == 0) views.add(new Pair(real.view(), model.view(), entry + 1));
            if (random.nextInt(6) == 0) real.committer().doWork();
            if (random.nextInt(300) == 0) real.defragment();
            if (views.size() > 5 || (!views.isEmpty() && random.nextInt(10) == 0)) {
                Pair oldest = views.remove();
                Stores.assertSameSamples(random, oldest.real(), oldest.model(), oldest.main());
                oldest.real().release();
            }
            if (random.nextInt(200) == 0) compareCheckpoint(real, model);
            if (random.nextInt(300) == 0) {
                real.committer().onClose();
                assertThat(real.uncommittedBytes()).isZero();
                views.forEach(view -> view.real().release());
                views.clear();
                real.close();
                checkFile();
                real = BoltBackend.open(disk, database, config, clock, () -> {});
                assertThat(real.appliedIndex()).isLessThanOrEqualTo(history.index());
                real.entryApplied(history.index(), 1 + history.index() / 50);
                compareAll(real, model);
            }
        }
        compareAll(real, model);
        real.close();
    }

    private static void compareAll(BoltBackend real, ModelBackend model) {
        BackendView actual = real.view();
        Stores.assertSame(actual, model.view());
        actual.release();
    }

    private static void compareCheckpoint(BoltBackend real, ModelBackend model) throws Exception {
        try (Checkpoint actual = real.checkpoint()) {
            while (actual.state() == Checkpoint.State.WAITING) {
                assertThat(real.committer().doWork()).isPositive();
            }
            assertThat(actual.state()).isEqualTo(Checkpoint.State.READY);
            assertThat(actual.index()).isEqualTo(model.consistentIndex()).isEqualTo(real.consistentIndex());
            BackendView expected = model.view();
            for (Bucket bucket : Bucket.values()) {
                List<Map.Entry<Bytes, Bytes>> pairs = new ArrayList<>(Stores.contents(expected, bucket));
                if (bucket == Bucket.META) {
                    pairs.add(Map.entry(MetaKeys.CONSISTENT_INDEX, MetaKeys.number(model.consistentIndex())));
                    pairs.add(Map.entry(MetaKeys.TERM, MetaKeys.number(model.consistentTerm())));
                    pairs.sort(Map.Entry.comparingByKey());
                }
                assertThat(Stores.contents(actual, bucket)).as("%s", bucket).isEqualTo(pairs);
            }
            int hash = hash(expected, actual.bucketNames());
            for (int step : new int[] {1, 97, 1000})
                assertThat(hash(actual, step)).isEqualTo(hash);
        }
    }

    /** The bucket for tests is made by its first write, so it may be empty or absent. */
    private static int hash(BackendView model, List<Bytes> inFile) {
        int crc = 0;
        for (Bucket bucket : Bucket.byName()) {
            if (bucket == Bucket.TEST && !inFile.contains(bucket.bucketName())) continue;
            crc = Crc32c.update(crc, bucket.bucketName());
            for (var pair : Stores.contents(model, bucket)) {
                crc = Crc32c.update(Crc32c.update(crc, pair.getKey()), pair.getValue());
            }
        }
        return crc;
    }

    private static int hash(Checkpoint checkpoint, int step) {
        StoreHash hash = new StoreHash(checkpoint);
        boolean more = true;
        while (more) more = hash.step(step);
        return hash.value();
    }

    private void checkFile() {
        try (BoltFile file =
                        BoltFile.open(disk, database, BoltOptions.defaults().withReadOnly(true));
                BoltSnapshot snapshot = file.snapshot()) {
            assertThat(file.check(snapshot)).isEmpty();
            assertThat(snapshot.bucket(Bytes.utf8("key"))).isNotNull();
        }
    }
}
