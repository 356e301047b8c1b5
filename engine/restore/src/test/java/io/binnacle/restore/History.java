package io.binnacle.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.BoltBackend;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.LeaseBook;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.WriteTxn;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** A random history in a real {@link MvccStore}, with what a backup would record and the store would answer. */
final class History implements LeaseBook {
    record Change(boolean delete, KeyValue pair) {}

    /** A revision's changes, and the store's state just before the next revision. */
    record Step(List<Change> changes, long compactRevision, int hash, List<KeyValue> pairs) {}

    private final Random random;
    private final int keys;
    private final ModelBackend backend = new ModelBackend();
    private final MvccStore store = MvccStore.restore(backend, MvccConfig.DEFAULT, (key, lease) -> {});
    private final Map<Bytes, KeyValue> pairs = new TreeMap<>();
    private final Map<Long, Step> steps = new HashMap<>();

    History(Random random) {
        this.random = random;
        this.keys = 1 + random.nextInt(20);
    }

    Step at(long revision) {
        return Check.present(steps.get(revision));
    }

    void growTo(long revision) {
        while (store.revision() < revision) {
            EventBatch batch = write();
            if (batch.isEmpty()) continue;
            List<Change> changes = new ArrayList<>();
            for (var event : batch.events()) {
                KeyValue pair = event.put()
                        ? KeyValue.decode(event.keyValue())
                        : new KeyValue(event.key(), 0, batch.revision(), 0, Bytes.EMPTY, 0);
                changes.add(new Change(!event.put(), pair));
                pairs.compute(pair.key(), (key, old) -> event.put() ? pair : null);
            }
            if (random.nextInt(8) == 0) store.compact(Math.max(1, store.revision() - random.nextInt(4)));
            backend.entryApplied(store.revision(), 1);
            steps.put(
                    store.revision(),
                    new Step(changes, store.compactRevision(), hash(store).hash(), List.copyOf(pairs.values())));
        }
    }

    private EventBatch write() {
        WriteTxn txn = store.write(this);
        if (random.nextInt(10) == 0) {
            txn.deleteRange(KeyRange.ALL);
            return txn.end();
        }
        for (int number : random.ints(1 + random.nextInt(4), 0, keys).distinct().toArray()) {
            Bytes key = Bytes.of(new byte[] {(byte) (number * 13)});
            byte[] value = new byte[random.nextInt(10) == 0 ? 9000 : random.nextInt(4)];
            random.nextBytes(value);
            if (random.nextInt(4) == 0) {
                txn.delete(key);
            } else {
                txn.put(key, Bytes.of(value), random.nextInt(3));
            }
        }
        return txn.end();
    }

    /** Writes the store's file. Its last compaction is scheduled but has not run. */
    Path snapshot(Path path) throws IOException {
        BackendView view = backend.view();
        try (BoltFile file = BoltAccess.open(path, BoltOptions.defaults().withNoSync(true))) {
            BoltWriter writer = file.begin();
            for (Bucket bucket : Bucket.values()) {
                writer.createBucket(bucket.bucketName());
                view.scan(bucket, Bytes.EMPTY, null, (key, value) -> {
                    writer.put(bucket.bucketName(), key, value);
                    return true;
                });
            }
            writer.commit();
        } finally {
            view.release();
        }
        return path;
    }

    /** A file with these puts replayed into it. */
    static Database replayed(Path file, KeyValue... puts) throws IOException {
        try (Replay replay = Replay.open(file, false, unused -> {})) {
            for (KeyValue put : puts) replay.add(false, put);
            replay.confirm();
            return replay.finish();
        }
    }

    /** What a member answers that starts on this file. */
    static HashAnswer.Hash hash(Path path) throws IOException, InterruptedException {
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, unused -> {});
        try (BoltBackend file = BoltBackend.open(SystemDisk.unsynced(), path, config, new SystemClock(), () -> {})) {
            return hash(MvccStore.restore(file, MvccConfig.DEFAULT, (key, lease) -> {}));
        }
    }

    private static HashAnswer.Hash hash(MvccStore store) {
        MvccView view = store.view();
        try {
            return (HashAnswer.Hash) store.hash(view, 0);
        } finally {
            view.release();
        }
    }

    @Override
    public boolean exists(long leaseId) {
        return true;
    }

    @Override
    public void attach(long leaseId, Bytes key) {}

    @Override
    public void detach(long leaseId, Bytes key) {}
}
