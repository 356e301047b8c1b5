package io.binnacle.console.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.ReportText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Change;
import io.binnacle.console.source.ChangeReader;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Summaries;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.KubernetesKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A key's revisions, with the program that made each and what it changed. The key may be deleted. */
public record HistoryRoute(Source source) {
    private static final int LIMIT = 200;
    private static final int LIMIT_MAX = 1000;

    /** Takes {@code key}, {@code at} and {@code limit}. */
    public Contract.History answer(Query query) throws IOException {
        Bytes key = query.key("key");
        int limit = (int) Math.max(1, query.number("limit", LIMIT, LIMIT_MAX));
        long last = source.revision(query.text("at"));
        ChangeReader reader = new ChangeReader(source);
        List<Change> changes = new ArrayList<>(reader.history(key, last, limit));
        Change older = changes.isEmpty() ? null : before(changes.getLast());
        Long next = older == null ? null : older.revision();
        if (older == null && goesOn(changes) && changes.size() < limit)
            changes.addAll(reader.saved(key, until(changes, last), limit - changes.size()));
        if (older == null
                && !changes.isEmpty()
                && goesOn(changes)
                && !reader.saved(key, until(changes, last), 1).isEmpty()) next = until(changes, last);
        List<Contract.Revision> revisions = new ArrayList<>();
        Decoded after = changes.isEmpty() ? null : decode(changes.getFirst());
        for (int i = 0; i < changes.size(); i++) {
            Change previous = i + 1 < changes.size() ? changes.get(i + 1) : older;
            Decoded before = decode(previous);
            // Between snapshots, versions may be missing.
            boolean adjacent = previous != null
                    && previous.pair().version() + 1 == changes.get(i).pair().version();
            revisions.add(describe(changes.get(i), adjacent ? before : null, after));
            after = before;
        }
        boolean compacted = next == null && !changes.isEmpty() && !creates(changes.getLast());
        return new Contract.History(key, revisions, next, compacted, audit(key));
    }

    /** Whether the key may have had a value before these changes. */
    private static boolean goesOn(List<Change> changes) {
        return changes.isEmpty() || !creates(changes.getLast());
    }

    private static long until(List<Change> changes, long last) {
        return changes.isEmpty() ? last : changes.getLast().revision() - 1;
    }

    private @Nullable String audit(Bytes key) {
        KubernetesKey object = source.decoder().key(key);
        if (object == null) return null;
        boolean placed = !object.isNamespace() && !object.namespace().isEmpty();
        String filter = "select(.objectRef.resource==" + quote(object.resource())
                + (placed ? " and .objectRef.namespace==" + quote(object.namespace()) : "")
                + " and (.verb==\"deletecollection\" or .verb==\"delete\" and .objectRef.name==" + quote(object.name())
                + "))";
        return "jq -c " + ReportText.forShell(filter + " | [.stageTimestamp, .user.username]") + " audit.log";
    }

    private static String quote(String text) {
        return new JsonWriter(new StringBuilder()).value(text).toString();
    }

    private @Nullable Change before(Change change) throws IOException {
        List<Change> older = new ChangeReader(source).history(change.key(), change.revision() - 1, 1);
        return older.isEmpty() ? null : older.getFirst();
    }

    /** Without the value before an update, nothing tells who made it. */
    private Contract.Revision describe(Change change, @Nullable Decoded before, @Nullable Decoded after) {
        Decoded replaced = creates(change) ? null : before;
        boolean known = creates(change) || replaced != null;
        return Contract.Revision.of(
                change.edit(null),
                source,
                after != null && known ? Summaries.Summary.of(replaced, after) : Summaries.Summary.NONE,
                null);
    }

    private static boolean creates(Change change) {
        return change.pair().version() == 1;
    }

    private @Nullable Decoded decode(@Nullable Change change) {
        return change == null || change.deleted() ? null : source.decoder().decode(change.pair());
    }
}
