package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Put;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.Agent;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Hashes for the same revision and compact revision are equal whenever they are computed; otherwise members comparing
 * them would raise an alarm.
 */
class KvHashTest {

    private static final int STORES = 300;

    private record Place(long revision, long compactRevision) {}

    private final long seed = Seed.value();
    private final SplittableRandom random = new SplittableRandom(seed);

    @Test
    void aHashDoesNotChangeWhileACompactionDeletesNorWhereEveryKeyIsGone() throws Exception {
        int places = 0;
        for (int at = 0; at < STORES; at++) places += oneStore();
        assertThat(places).isGreaterThan(10 * STORES);
    }

    /** Returns the number of places at which a hash was taken. */
    private int oneStore() throws Exception {
        MvccStore store = MvccStore.restore(new ModelBackend(), new MvccConfig(2, 0), (key, lease) -> {});
        KvExecutor executor = new KvExecutor(store, new NoLeases());
        Agent compactor = store.compactor(new SimClock(new SimTime(), 0), () -> {});
        Map<Place, Integer> known = new HashMap<>();
        for (int step = 0; step < 60; step++) {
            Bytes key = Bytes.utf8("k" + random.nextInt(3));
            switch (random.nextInt(8)) {
                case 0, 1 -> executor.put(new Put(key, Bytes.utf8("v" + step), 0, false, false, false));
                case 2 -> executor.deleteRange(new DeleteRange(key, Bytes.EMPTY, false), true);
                case 3 -> executor.deleteRange(new DeleteRange(Bytes.utf8("k"), Bytes.utf8("l"), false), true);
                case 4 -> store.compact(1 + random.nextLong(store.revision()));
                default -> {
                    store.view();
                    compactor.doWork();
                    store.maintain();
                }
            }
            MvccView view = store.view();
            for (long revision = Math.max(1, view.compactRevision()); revision <= view.revision(); revision++) {
                if (!(store.hash(view, revision)
                        instanceof HashAnswer.Hash(int hash, long of, long above, long unused))) {
                    continue;
                }
                Integer before = known.putIfAbsent(new Place(of, above), hash);
                if (before != null) {
                    assertThat(hash)
                            .as("seed %d: revision %d above %d", seed, of, above)
                            .isEqualTo(before);
                }
            }
            view.release();
        }
        return known.size();
    }
}
