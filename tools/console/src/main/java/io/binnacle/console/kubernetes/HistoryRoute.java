package io.binnacle.console.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Change;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Author;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Synopsis;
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
        List<Change> changes = source.history(key, source.revision(query.text("at")), limit);
        Change older = changes.isEmpty() ? null : before(changes.getLast());
        List<Contract.Revision> revisions = new ArrayList<>();
        Decoded after = changes.isEmpty() ? null : decode(changes.getFirst());
        for (int i = 0; i < changes.size(); i++) {
            Decoded before = decode(i + 1 < changes.size() ? changes.get(i + 1) : older);
            revisions.add(describe(changes.get(i), before, after));
            after = before;
        }
        boolean compacted = older == null && !changes.isEmpty() && !creates(changes.getLast());
        return new Contract.History(key, revisions, older == null ? null : older.revision(), compacted);
    }

    private @Nullable Change before(Change change) throws IOException {
        List<Change> older = source.history(change.key(), change.revision() - 1, 1);
        return older.isEmpty() ? null : older.getFirst();
    }

    /** Without the value before an update, nothing tells who made it. */
    private Contract.Revision describe(Change change, @Nullable Decoded before, @Nullable Decoded after) {
        Decoded replaced = creates(change) ? null : before;
        Author author = after != null && (creates(change) || replaced != null) ? Author.of(replaced, after) : null;
        return new Contract.Revision(
                Contract.Change.of(change.edit(null), source),
                author == null ? null : author.manager(),
                replaced == null || after == null ? "" : Synopsis.of(replaced, after));
    }

    private static boolean creates(Change change) {
        return change.pair().version() == 1;
    }

    private @Nullable Decoded decode(@Nullable Change change) {
        return change == null || change.deleted() ? null : source.decoder().decode(change.pair());
    }
}
