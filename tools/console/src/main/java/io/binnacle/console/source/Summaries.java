package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.Author;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Node;
import io.binnacle.kubernetes.Synopsis;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Who made the latest changes, and what they changed. Kubernetes compacts within minutes, so its objects are
 * summarized as they pass by, for a bounded share of the time. The rest is read when a page lists it. Thread-safe.
 */
public final class Summaries {
    private static final long RECENT_BYTES_MAX = 8 << 20;
    private static final int PAIR_BYTES = 200;
    private static final long CREDIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);
    private static final int TIME_DIVISOR = 5;
    private static final Set<String> ROUTINE_KINDS = Set.of("leases", "masterleases", "events");

    /** A change in a few words, and whether it touched nothing but an object's status. */
    public record Summary(@Nullable String manager, String text, boolean statusOnly) {
        public static final Summary NONE = new Summary(null, "", false);

        /** Without a value before, the change is a creation. */
        public static Summary of(@Nullable Decoded before, Decoded after) {
            Author author = Author.of(before, after);
            // Nobody signs a mark for deletion, and a guess would blame the wrong program.
            boolean marked = after.tree().get("metadata", "deletionTimestamp").exists();
            String manager = author == null || (marked && author.inferred()) ? null : author.manager();
            if (before == null) return new Summary(manager, "", false);
            return new Summary(
                    manager,
                    Synopsis.of(before, after),
                    after.metadata() != null
                            && after.tree().get("status").exists()
                            && intent(before).equals(intent(after)));
        }

        private static Node intent(Decoded object) {
            Node tree = object.revealed().tree();
            return tree instanceof Node.Mapping top && top.get("metadata") instanceof Node.Mapping metadata
                    ? top.without("status")
                            .with("metadata", metadata.without("managedFields").without("generation"))
                    : tree;
        }
    }

    private record Id(long revision, Bytes key) {}

    private final Store store;
    private final Decoder decoder;
    private final LinkedHashMap<Id, Summary> known = new LinkedHashMap<>();

    Summaries(Store store, Decoder decoder) {
        this.store = store;
        this.decoder = decoder;
    }

    /** Whether Kubernetes writes such objects all the time. */
    public static boolean isRoutine(KubernetesKey object) {
        return ROUTINE_KINDS.contains(object.kind());
    }

    /** Null if the values must be {@link #read} first. */
    public synchronized @Nullable Summary get(Edit edit) {
        boolean plainCreation = edit.after().version() == 1 && decoder.key(edit.key()) == null;
        return !edit.after().exists() || plainCreation ? Summary.NONE : known.get(new Id(edit.revision(), edit.key()));
    }

    /** Reads the values of a change, which must be later than the store's compaction. */
    public Summary read(Edit edit) throws IOException {
        KeyValue after = store.get(edit.key(), edit.revision(), edit.revision());
        KeyValue before = edit.after().version() == 1
                ? null
                : store.get(
                        edit.key(),
                        edit.revision() - 1,
                        edit.before() == null ? 0 : edit.before().modRevision());
        return keep(new Id(edit.revision(), edit.key()), after == null ? Summary.NONE : summarize(before, after));
    }

    private Summary summarize(@Nullable KeyValue before, KeyValue after) {
        return Summary.of(before == null ? null : decoder.decode(before), decoder.decode(after));
    }

    private synchronized Summary keep(Id id, Summary summary) {
        known.put(id, summary);
        if (known.size() > EditJournal.EDITS_MAX) known.pollFirstEntry();
        return summary;
    }

    synchronized void clear() {
        known.clear();
    }

    /** Takes the changes of one history in order, on one thread. */
    Consumer<Change> feed() {
        return new Feed()::add;
    }

    private final class Feed {
        private final LinkedHashMap<Bytes, KeyValue> recent = new LinkedHashMap<>();
        private long recentBytes;
        private long restEndNanos = System.nanoTime() - CREDIT_NANOS_MAX;

        void add(Change change) {
            long began = System.nanoTime();
            KubernetesKey object = began < restEndNanos || change.deleted() ? null : decoder.key(change.key());
            if (object == null || isRoutine(object)) return;
            KeyValue pair = KeyValue.decode(change.pair().encoded()); // a copy that outlives the visit
            Bytes key = pair.key().compact();
            KeyValue before = recent.putLast(key, pair);
            recentBytes += bytes(pair) - (before == null ? 0 : bytes(before));
            while (recentBytes > RECENT_BYTES_MAX)
                recentBytes -= bytes(recent.pollFirstEntry().getValue());
            boolean follows = before != null
                    && before.createRevision() == pair.createRevision()
                    && before.version() + 1 == pair.version();
            if (follows || pair.version() == 1)
                keep(new Id(pair.modRevision(), key), summarize(follows ? before : null, pair));
            restEndNanos =
                    Math.max(restEndNanos, began - CREDIT_NANOS_MAX) + TIME_DIVISOR * (System.nanoTime() - began);
        }

        private static long bytes(KeyValue pair) {
            return PAIR_BYTES + 2L * pair.key().length() + pair.value().length();
        }
    }
}
