package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the values of changes, in the store or in its backups. */
public record ChangeReader(Source source) {
    private static final long VALUES_BYTES_MAX = 32 << 20;

    /** Those of {@link Source#edits} that concern some keys, newest first and with their values, as far as they fit. */
    public List<Change> changes(Predicate<Bytes> keys, long first, long last, int countMax) throws IOException {
        Span held = source.held();
        Timeline timeline = source.timeline();
        Backups backups = source.backups();
        List<Change> found = new ArrayList<>();
        List<Edit> compacted = new ArrayList<>();
        long bytes = 0;
        for (Edit edit : source.listed(first, last).reversed()) {
            if (found.size() + compacted.size() == countMax || bytes > VALUES_BYTES_MAX) break;
            if (!keys.test(edit.key())) continue;
            bytes += edit.after().bytes();
            if (held == null || edit.revision() < held.first()) {
                compacted.add(edit);
            } else {
                KeyValue pair = edit.after().exists()
                        ? source.store().get(edit.key(), edit.revision(), edit.revision())
                        : new KeyValue(edit.key(), 0, edit.revision(), 0, Bytes.EMPTY, 0);
                if (pair != null) found.add(new Change(edit.kind(), pair, edit.time()));
            }
        }
        if (backups == null || timeline == null || compacted.isEmpty()) return found;
        List<Change> older = new ArrayList<>();
        long from = compacted.getLast().revision();
        Set<Bytes> wanted = compacted.stream().map(Edit::key).collect(Collectors.toSet());
        backups.read(timeline, from, compacted.getFirst().revision(), wanted::contains, change -> {
            older.add(new Change(change.kind(), KeyValue.decode(change.pair().encoded()), change.time()));
        });
        found.addAll(older.reversed().subList(0, Math.min(older.size(), compacted.size())));
        return found;
    }

    /** One key's changes up to a revision, newest first. Before the latest changes, it follows the key's versions. */
    public List<Change> history(Bytes key, long last, int countMax) throws IOException {
        List<Change> found = changes(key::equals, 1, last, countMax);
        Span held = source.held();
        if (held != null) follow(key, source.store(), held, last, countMax, found);
        return found;
    }

    /** One key's versions in the newest snapshot that has it and ends by a revision, newest first. */
    public List<Change> saved(Bytes key, long last, int countMax) throws IOException {
        long revision = source.checkedSnapshots().newestWith(KeyRange.point(key), last);
        Store store = revision == 0 ? null : source.snapshots().storeAt(revision);
        List<Change> found = new ArrayList<>();
        if (store != null) follow(key, store, store.span(), revision, countMax, found);
        return found;
    }

    /** Adds the versions that a store has before those that are found. */
    private void follow(Bytes key, Store store, Span held, long last, int countMax, List<Change> found)
            throws IOException {
        long bytes =
                found.stream().mapToLong(one -> one.pair().value().length()).sum();
        while (found.size() < countMax && bytes <= VALUES_BYTES_MAX) {
            if (!found.isEmpty() && found.getLast().pair().version() == 1) break;
            long before = found.isEmpty() ? last : found.getLast().revision() - 1;
            KeyValue pair = store.get(key, Math.clamp(before, held.first(), held.last()), 0);
            if (pair == null || pair.modRevision() > before) break;
            found.add(new ChangeClassifier(source.decoder()).ofPast(false, pair));
            bytes += pair.value().length();
        }
    }
}
