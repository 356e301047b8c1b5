package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.Clock;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record with a flipped bit in its sub-revision. etcd serves it, and a sole member has no other copy. */
class FlippedRevisionTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final Bytes RECORD = new KeyValue(KEY, 2, 2, 1, Bytes.utf8("value"), 0).encoded();

    private final Clock clock = new SimClock(new SimTime(), 0);

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 31, 32, 55})
    void itIsServedOutlastsACompactionAndShowsInTheHash(int bit, @TempDir Path directory) throws Exception {
        assertThat(compactAndRead(directory.resolve("flipped"), 1L << bit))
                .isNotEqualTo(compactAndRead(directory.resolve("sound"), 0));
    }

    private HashAnswer compactAndRead(Path path, long sub) throws Exception {
        try (BoltFile file = BoltFile.open(new SystemDisk(), path, BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            writer.createBucket(Bucket.KEY.bucketName());
            writer.put(Bucket.KEY.bucketName(), RevisionKey.put(2, sub), RECORD);
            writer.commit();
        }
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, failure -> {});
        try (Backend backend = BoltBackend.open(new SystemDisk(), path, config, clock, () -> {})) {
            List<CompactionEnd> ends = new ArrayList<>();
            MvccStore store = MvccStore.restore(
                    backend, new MvccConfig(1000, 0, new StoreCounts(), ends::add), (key, lease) -> {});
            store.compact(2);
            MvccView view = store.view();
            try {
                store.compactor(clock, () -> {}).doWork();
                store.maintain();
                assertThat(ends).extracting(CompactionEnd::deleted).containsExactly(0L);
                assertThat(KvExecutor.get(view, KEY, 2)).isEqualTo(RECORD);
                return store.hash(view, 0);
            } finally {
                view.release();
            }
        }
    }
}
