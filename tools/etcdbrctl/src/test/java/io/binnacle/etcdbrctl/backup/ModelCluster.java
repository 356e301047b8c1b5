package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.SystemDisk;
import io.binnacle.mvcc.StoredKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A cluster's history in memory. Each revision adds a key that no other history has, and changes one that all do. */
final class ModelCluster {
    static final String MARK = "mark/";
    private static final String CHURN = "churn";

    final long id;
    final int size;

    /** The changes of each revision, including those that are compacted. A bump has none. */
    private final NavigableMap<Long, List<KeyValue>> revisions = new TreeMap<>();

    long compactRevision;

    /** Rises with each change of users. */
    long authState = 2;

    /** The member whose file has other values than its watch reports, or -1. */
    int damaged = -1;

    ModelCluster(long id, int size) {
        this.id = id;
        this.size = size;
    }

    long revision() {
        return revisions.isEmpty() ? 1 : revisions.lastKey();
    }

    void write(String unique) {
        long next = revision() + 1;
        Bytes value = Bytes.utf8(unique);
        revisions.put(
                next,
                List.of(
                        new KeyValue(Bytes.utf8(MARK + unique), next, next, 1, value, 0),
                        new KeyValue(Bytes.utf8(CHURN), 2, next, next - 1, value, 0)));
    }

    /** Changes only the key that all histories have, as a client's heartbeat does. */
    void beat() {
        long next = revision() + 1;
        revisions.put(next, List.of(new KeyValue(Bytes.utf8(CHURN), 2, next, next - 1, Bytes.utf8("up"), 0)));
    }

    /** A cluster restored from a revision of this one, and bumped to {@code start} if that is higher. */
    ModelCluster restored(long newId, long revision, long start) {
        ModelCluster copy = new ModelCluster(newId, size);
        copy.revisions.putAll(revisions.headMap(revision, true));
        copy.revisions.values().removeIf(changes -> changes.isEmpty() && start > revision);
        if (start > revision) copy.revisions.put(start, List.of());
        copy.revisions.forEach((at, changes) -> {
            if (changes.isEmpty()) copy.compactRevision = at;
        });
        return copy;
    }

    /** The first revision from this one on that a watch would send. */
    Map.@Nullable Entry<Long, List<KeyValue>> from(long revision) {
        Map.Entry<Long, List<KeyValue>> entry = revisions.ceilingEntry(revision);
        return entry != null && entry.getValue().isEmpty() ? from(entry.getKey() + 1) : entry;
    }

    /** Null if this history has no such revision. */
    @Nullable
    Map<String, String> keys(long revision) {
        if (revision != 1 && !revisions.containsKey(revision)) return null;
        Map<String, String> keys = new TreeMap<>();
        for (List<KeyValue> changes : revisions.headMap(revision, true).values()) {
            for (KeyValue pair : changes) {
                keys.put(pair.key().toUtf8(), pair.value().toUtf8());
            }
        }
        return keys;
    }

    /** Writes a member's database, without what a compaction has removed. */
    void save(int member, Path path) throws IOException {
        try (BoltFile file = BoltFile.open(SystemDisk.unsynced(), path, BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            for (Bucket bucket : Bucket.values()) writer.createBucket(bucket.bucketName());
            Bytes records = Bucket.KEY.bucketName();
            for (Map.Entry<Long, List<KeyValue>> entry : revisions.entrySet()) {
                long main = entry.getKey();
                if (entry.getValue().isEmpty()) writer.put(records, RevisionKey.put(main, 0), Bytes.EMPTY);
                Map.Entry<Long, List<KeyValue>> next = from(main + 1);
                boolean overwritten = next != null && next.getKey() <= compactRevision;
                for (int sub = 0; sub < entry.getValue().size() - (overwritten ? 1 : 0); sub++) {
                    KeyValue pair = entry.getValue().get(sub);
                    writer.put(
                            records, RevisionKey.put(main, sub), (member == damaged ? spoilt(pair) : pair).encoded());
                }
            }
            if (compactRevision > 0) {
                writer.put(Bucket.META.bucketName(), StoredKeys.SCHEDULED, RevisionKey.put(compactRevision, 0));
            }
            writer.commit();
        }
    }

    private static KeyValue spoilt(KeyValue pair) {
        return new KeyValue(
                pair.key(), pair.createRevision(), pair.modRevision(), pair.version(), Bytes.utf8("spoilt"), 0);
    }
}
