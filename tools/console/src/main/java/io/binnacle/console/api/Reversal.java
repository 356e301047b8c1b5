package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Change;
import io.binnacle.console.source.ChangeReader;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.DeletedKeys;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.Revisions;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a plan takes back, as the list of changes has it. It belongs to one request.
 *
 * @param deleted picks the keys of a deletion; null if the plan undoes none
 * @param values turns the past into the values to write
 * @param undone the last of the reversed changes of each key, unless the plan undoes a deletion
 * @param lost the mod revision that each key had just before, as far as it is known
 * @param danger empty unless the keys had to be guessed
 */
record Reversal(
        @Nullable Predicate<Bytes> deleted,
        UnaryOperator<OrderedPairs> values,
        NavigableMap<Bytes, Edit> undone,
        Map<Bytes, Long> lost,
        String danger) {
    /** For a plan that goes back to a moment, or brings in other values. */
    static final Reversal NONE = ofKeys(null, "");

    private static Reversal ofKeys(@Nullable Predicate<Bytes> deleted, String danger) {
        return new Reversal(deleted, UnaryOperator.identity(), Collections.emptyNavigableMap(), Map.of(), danger);
    }

    /** All changes of some keys in these revisions, which ascend. {@code past} is the revision of the values. */
    static Reversal ofChanges(Source source, KeySelection keys, List<Revisions> runs, long past) throws IOException {
        long first = runs.getFirst().first();
        List<Edit> edits =
                listed(source, keys, past, new Revisions(first, runs.getLast().last()));
        if (edits == null) {
            throw Problem.missing(
                    "those changes are not all listed: put their prefix or namespace back to revision " + (first - 1));
        }
        NavigableMap<Bytes, Edit> undone = new TreeMap<>();
        Map<Bytes, Long> lost = new HashMap<>();
        int run = 0;
        for (Edit edit : edits) {
            while (runs.get(run).last() < edit.revision()) run++;
            boolean reversed = edit.revision() >= runs.get(run).first();
            if (!undone.containsKey(edit.key())) note(lost, edit, reversed);
            if (reversed) undone.put(edit.key(), edit);
        }
        if (undone.isEmpty()) throw Problem.missing("those revisions changed no such key");
        lost.keySet().retainAll(undone.keySet());
        return new Reversal(null, UnaryOperator.identity(), undone, lost, "");
    }

    /** The deletion of some keys in these revisions. */
    static Reversal ofDeletion(Source source, KeySelection keys, Revisions span, RevisionView past) throws IOException {
        List<Edit> edits = listed(source, keys, past.revision(), span);
        if (edits == null) return byComparison(source, keys, span, past);
        Map<Bytes, Long> written = new HashMap<>();
        Map<Bytes, Long> lost = new HashMap<>();
        for (Edit edit : edits) {
            boolean ends = DeletedKeys.ends(edit.kind());
            note(written, edit, ends);
            if (ends && edit.revision() >= span.first()) lost.put(edit.key(), written.getOrDefault(edit.key(), 0L));
        }
        if (lost.isEmpty()) throw Problem.missing("revisions " + span + " deleted no such key");
        DeletedKeys deleted = new DeletedKeys(lost.keySet()::forEach);
        Predicate<Bytes> rewritten = key -> lost.getOrDefault(key, 0L) >= span.first();
        for (Change change : new ChangeReader(source)
                .changes(rewritten, span.first(), span.last(), edits.size())
                .reversed()) {
            deleted.follow(
                    change.kind(),
                    change.pair(),
                    source.decoder().key(change.pair().key()) != null);
        }
        return new Reversal(deleted, deleted::over, Collections.emptyNavigableMap(), lost, "");
    }

    /** Follows a key's mod revision up to a change that is reversed. */
    private static void note(Map<Bytes, Long> revisions, Edit edit, boolean reversed) {
        if (!reversed) {
            revisions.put(edit.key(), edit.after().exists() ? edit.revision() : 0);
        } else if (edit.before() != null) {
            revisions.putIfAbsent(edit.key(), edit.before().modRevision());
        }
    }

    /** The known changes of some keys after a revision and up to a span's end; null unless the span's are all known. */
    private static @Nullable List<Edit> listed(Source source, KeySelection keys, long after, Revisions span)
            throws IOException {
        long newest = source.last();
        if (span.last() > newest)
            throw Problem.invalid("revision " + span.last() + " lies ahead: the newest is " + newest);
        Backups backups = source.backups();
        if (backups != null && source.compacted() >= span.first()) backups.awaitChanges();
        List<Edit> edits = source.edits(after + 1, span.last());
        if (source.firstEdited() > span.first() || source.lastEdited() < span.last()) return null;
        Revisions gap = source.unlisted();
        if (gap != null && gap.first() <= span.last() && span.first() <= gap.last()) return null;
        return edits.stream().filter(edit -> keys.contains(edit.key())).toList();
    }

    /** A deletion that has left the list took the keys that existed before it, and then no more or anew. */
    private static Reversal byComparison(Source source, KeySelection keys, Revisions span, RevisionView past)
            throws IOException {
        boolean hasEnd = source.canShow(span.last());
        String danger = hasEnd && past.revision() == span.first() - 1
                ? ""
                : "the keys of that deletion are no longer listed, so this may bring back others too";
        if (!hasEnd) return ofKeys(_ -> true, danger);
        try (OrderedPairs after = source.at(span.last()).pairs(keys.range(), keys.filter());
                OrderedPairs before = past.pairs(keys.range(), keys.filter())) {
            DeletedKeys deleted = new DeletedKeys(gone -> Difference.each(before, after, one -> {
                if (one.isDeletion()) gone.accept(one.key());
            }));
            return ofKeys(deleted, danger);
        }
    }

    /** Whether another client has changed the key after the change that is reversed. */
    boolean hasChangedSince(Difference write) {
        Edit own = undone.get(write.key());
        if (own == null) return false;
        KeyValue live = write.from();
        return live == null ? own.kind() != ChangeLogEntry.Kind.DELETED : live.modRevision() != own.revision();
    }

    /** Whether the value at hand, as that of a snapshot, is known not to be the one that was lost. */
    boolean skipsAChange(Difference write) {
        return (write.to() == null ? 0 : write.to().modRevision()) < lost.getOrDefault(write.key(), 0L);
    }
}
