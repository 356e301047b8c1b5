package io.binnacle.archive.history;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.History;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.objects.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A made-up cluster's changes, and their backup. */
final class Story {
    static final Scope ALL = new Scope(unused -> true, Scope.Shape.RANGE, KubernetesPrefixes.USUAL);

    final MemoryStore store = new MemoryStore();
    final History clock;
    final Archive archive;
    /** Where every base is compacted. */
    long compactRevision = -1;

    private final Path temp;
    private final List<Change> changes = new ArrayList<>();
    private final Map<String, Long> versions = new HashMap<>();
    private int saved;

    Story(Path temp) throws IOException {
        this.temp = temp;
        clock = new History(temp);
        archive = clock.open(store);
        clock.begin(archive, 1);
    }

    static Scope of(Scope.Shape shape, String part) {
        return new Scope(key -> key.toUtf8().contains(part), shape, KubernetesPrefixes.USUAL);
    }

    long revision() {
        return changes.isEmpty() ? 1 : changes.getLast().pair().modRevision();
    }

    void pass(double seconds) {
        Instant later = clock.now.plusNanos((long) (seconds * 1e9));
        clock.now = later;
    }

    long put(String key, String value) {
        return add(false, key, value, versions.merge(key, 1L, Long::sum));
    }

    long mark(String key) {
        return put(key, "{\"metadata\":{\"deletionTimestamp\":\"" + clock.now + "\"}}");
    }

    long delete(String key) {
        versions.remove(key);
        return add(true, key, "", 0);
    }

    /** Deletes numbered keys over a time, and returns the first revision. */
    long delete(String prefix, int keys, double seconds) {
        long first = revision() + 1;
        for (int key = 0; key < keys; key++) {
            delete(prefix + key);
            pass(seconds / keys);
        }
        return first;
    }

    /** Deletes keys by one request. Such a story must not be read from a base. */
    long deleteTogether(List<String> keys) {
        long revision = revision() + 1;
        keys.forEach(key -> add(revision, true, key, "", 0));
        return revision;
    }

    private long add(boolean delete, String key, String value, long version) {
        return add(revision() + 1, delete, key, value, version);
    }

    private long add(long revision, boolean delete, String key, String value, long version) {
        KeyValue pair = new KeyValue(Bytes.utf8(key), 0, revision, version, Bytes.utf8(value), 0);
        changes.add(new Change(delete, pair, ChronoUnit.NANOS.between(Instant.EPOCH, clock.now)));
        return revision;
    }

    /** Lets time go by under a running writer. */
    void idle(double seconds) throws IOException {
        if (saved < changes.size()) delta();
        pass(seconds);
        archive.idle(1, 0, revision(), Observation.NONE);
    }

    Item delta() throws IOException {
        try (DeltaWriter delta = archive.newDelta(temp)) {
            for (Change change : changes.subList(saved, changes.size())) delta.add(change);
            saved = changes.size();
            return Check.present(archive.putDelta(1, 0, delta, Observation.NONE));
        }
    }

    /** Stores a base, and no delta for the changes before it. */
    void base() throws IOException {
        saved = changes.size();
        clock.base(archive, revision());
    }

    ChangeLog log() throws IOException {
        if (saved < changes.size()) delta();
        Timeline timeline = archive.catalog().timelines().getLast();
        return new ChangeLog(archive.reader(), timeline, unused -> new Inside(), temp);
    }

    private final class Inside implements BaseHistory {
        @Override
        public long compactRevision() {
            return compactRevision;
        }

        @Override
        public void changes(long first, long last, Visitor visitor) throws IOException {
            for (Change change : changes.subList((int) first - 2, (int) last - 1)) {
                visitor.change(change.delete(), change.pair());
            }
        }

        @Override
        public void close() {}
    }
}
