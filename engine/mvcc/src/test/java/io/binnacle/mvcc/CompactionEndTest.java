package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.Put;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Operators and etcd's own tests wait for the message that a compaction has finished. */
class CompactionEndTest {

    private final SimTime time = new SimTime();
    private final Clock clock = new SimClock(time, 0);
    private final List<CompactionEnd> ends = new ArrayList<>();
    private final ModelBackend backend = new ModelBackend();

    private MvccStore restored() throws Exception {
        return MvccStore.restore(backend, new MvccConfig(1, 5, new StoreCounts(), ends::add), (key, lease) -> {});
    }

    private void work(MvccStore store, Agent compactor, int turns) throws Exception {
        for (int turn = 0; turn < turns; turn++) {
            store.view();
            compactor.doWork();
            store.maintain();
            time.advance(5);
        }
    }

    @Test
    void theEndOfACompactionIsToldOnceAlsoWhenItBeganBeforeARestart() throws Exception {
        MvccStore store = restored();
        KvExecutor executor = new KvExecutor(store, new NoLeases());
        for (int value = 0; value < 6; value++) {
            executor.put(new Put(Bytes.utf8("k"), Bytes.utf8("v" + value), 0, false, false, false));
        }
        store.compact(5); // revisions 2 to 7 are stored; 2, 3 and 4 are deleted
        work(store, store.compactor(clock, () -> {}), 2);
        assertThat(ends).isEmpty();

        MvccStore again = restored();
        work(again, again.compactor(clock, () -> {}), 20);

        assertThat(ends).hasSize(1);
        CompactionEnd end = ends.getFirst();
        assertThat(end.revision()).isEqualTo(5);
        assertThat(end.deleted()).isBetween(1L, 3L); // the first process already deleted some
        assertThat(end.nanos()).isPositive();
    }
}
