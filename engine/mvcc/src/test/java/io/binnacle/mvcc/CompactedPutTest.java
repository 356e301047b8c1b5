package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two compaction pitfalls that etcd clients can run into. */
class CompactedPutTest {

    private static final Clock CLOCK = new SimClock(new SimTime(), 0);

    private final MvccStore store = MvccStore.restore(new ModelBackend(), new MvccConfig(1000, 0), (key, lease) -> {});
    private final KvExecutor executor = new KvExecutor(store, new NoLeases());
    private final Agent compactor = store.compactor(CLOCK, () -> {});

    private MvccView compacted(long revision) throws Exception {
        CompactionJob job = ((CompactionAnswer.Started) store.compact(revision)).job();
        for (int slice = 0; !job.finished(); slice++) {
            assertThat(slice).isLessThan(10);
            store.view();
            compactor.doWork();
            store.maintain();
        }
        return store.view();
    }

    @Test
    void aKeyDeletedAndPutInTheCompactedRevisionKeepsItsValue() throws Exception {
        Bytes key = Bytes.utf8("b");
        Put put = new Put(key, Bytes.utf8("v"), 0, false, false, false);
        executor.put(put);
        executor.txn(
                new Txn(
                        List.of(),
                        List.of(new DeleteRange(Bytes.utf8("a"), Bytes.of(new byte[1]), false), put),
                        List.of()),
                true);

        MvccView view = compacted(3);

        assertThat(KvExecutor.pair(view, key, 3)).isNotNull();
        assertThat(KvExecutor.pair(store.view(), key, 3)).isNotNull();
    }

    @Test
    void aVirginStoreIsCompactedAtZeroOnceAndThenHasACachedHash() throws Exception {
        MvccView view = compacted(0);

        assertThat(store.compact(0)).isInstanceOf(CompactionAnswer.Compacted.class);
        assertThat(store.hash(view, 0)).isEqualTo(new HashAnswer.Hash(1084519789, 0, -1, 1));
        assertThat(store.hash(view, -7)).isEqualTo(new HashAnswer.Hash(1084519789, -7, 0, 1));
    }
}
