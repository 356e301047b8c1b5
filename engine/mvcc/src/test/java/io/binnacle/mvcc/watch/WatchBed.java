package io.binnacle.mvcc.watch;

import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.NoLeases;
import io.binnacle.mvcc.WriteTxn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A store and a shard whose loop runs tasks on demand. */
final class WatchBed {
    static final WatchLimits LIMITS = WatchLimits.defaults(1 << 20);

    final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    final List<RuntimeException> thrown = new ArrayList<>();
    final SimTime time = new SimTime();
    private final Clock clock = new SimClock(time, 0);
    final ModelBackend backend = new ModelBackend();
    final MvccStore store = MvccStore.restore(backend, MvccConfig.DEFAULT, (key, lease) -> {});
    final WatchHub hub;
    final PublishedView source = new PublishedView(store.view());

    WatchBed() {
        this(LIMITS);
    }

    WatchBed(WatchLimits limits) {
        hub = new WatchHub(List.of(tasks::add), source, limits, clock, () -> {});
    }

    /** Writes one revision and publishes it. */
    void write(Consumer<WriteTxn> change) {
        WriteTxn txn = store.write(new NoLeases());
        change.accept(txn);
        EventBatch batch = txn.end();
        backend.entryApplied(batch.revision(), 1);
        source.publish(store.view());
        hub.publish(List.of(batch));
    }

    void put(String key, String value) {
        write(txn -> txn.put(Bytes.utf8(key), Bytes.utf8(value), 0));
    }

    /** Compacts at the newest revision, and deletes what that has made unreachable. */
    void compact() throws Exception {
        hub.compacting(store);
        store.compact(store.revision());
        Agent compactor = store.compactor(clock, () -> {});
        do {
            source.publish(store.view());
            time.advance(1_000_000L);
            compactor.doWork();
            if (store.maintain() > 0) backend.entryApplied(store.revision(), 0);
        } while (store.scanDue() || store.maintenanceDue());
        source.publish(store.view());
    }

    /** Runs the next task and returns whether there was one. */
    boolean turn() {
        Runnable task = tasks.poll();
        if (task == null) return false;
        try {
            task.run();
        } catch (RuntimeException failed) { // keep going, like a real loop
            thrown.add(failed);
        }
        return true;
    }

    WatchStream open(WatchSink sink) {
        return hub.shard(0).open(sink, (key, end) -> null);
    }
}
