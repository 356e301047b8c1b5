package io.binnacle.console.api;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Deletion;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Summaries;
import io.binnacle.console.source.Summaries.Summary;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.KubernetesKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The latest changes, newest first. On request they have summaries, Kubernetes' routine is only counted, and all that
 * one revision deleted is one row, which a filter shows whole or not at all.
 */
public record ChangesRoute(Source source) {
    /** How long one request reads values. The next one goes on from there. */
    private static final long READING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(300);

    private static final int NAMED_MAX = 5;

    /** The API server notes its compactions here. */
    private static final Bytes COMPACTOR = Bytes.utf8("compact_rev_key");

    public Contract.Changes answer(Query query) throws IOException {
        long last = source.revision(query.text("at"));
        long limit = query.number("limit", TreeRoute.PAGE, TreeRoute.PAGE_MAX);
        long after = query.number("after", 0, Long.MAX_VALUE - 1);
        List<Edit> edits = source.listed(after + 1, last);
        long first = Math.max(after, source.times().madeBy(query.text("since"))) + 1;
        Predicate<Edit> wanted = filter(query);
        boolean folds = query.flag("fold");
        long compacted = query.flag("summaries") ? source.compacted() : Long.MAX_VALUE;
        long deadline = System.nanoTime() + READING_NANOS_MAX;
        List<Contract.Revision> found = new ArrayList<>();
        Map<Long, Contract.Request> requests = query.flag("byRequest") ? requests(edits, first, last) : Map.of();
        long skip = query.number("skip", 0, Long.MAX_VALUE);
        long shownRequest = 0;
        long folded = 0;
        boolean pending = false;
        for (Edit edit : edits.reversed()) {
            if (found.size() > limit || edit.revision() < first) break;
            Contract.Request request = edit.after().exists() ? null : requests.get(edit.revision());
            if (!wanted.test(edit) || (request != null && edit.revision() == shownRequest)) continue;
            boolean routine = folds && query.text("resource").isEmpty() && isRoutine(edit.key());
            Summary summary = source.summaries().get(edit);
            if (summary == null && !routine && edit.revision() > compacted) {
                pending = System.nanoTime() > deadline;
                if (!pending) summary = source.summaries().read(edit);
            }
            if (summary == null) summary = Summary.NONE;
            if (routine || (folds && summary.statusOnly())) {
                folded++;
                continue;
            }
            if (request != null) shownRequest = edit.revision();
            if (edit.revision() < last || skip-- <= 0) found.add(Contract.Revision.of(edit, source, summary, request));
        }
        long unlisted = source.dropped(first, last).stream()
                .mapToLong(one -> one.count() - one.sample().size())
                .sum();
        Problem stall = source.stalled();
        return new Contract.Changes(
                Math.min(last, source.lastEdited()),
                found.stream().limit(limit).toList(),
                found.size() > limit,
                unlisted,
                folded,
                pending,
                stall == null ? null : stall.getMessage());
    }

    /** The revisions that deleted several keys. */
    private Map<Long, Contract.Request> requests(List<Edit> edits, long first, long last) {
        Map<Long, Deletion> deletions = new HashMap<>();
        for (Edit edit : edits) {
            if (!edit.after().exists())
                deletions.merge(edit.revision(), Deletion.of(edit), (known, _) -> known.and(edit));
        }
        for (Deletion whole : source.dropped(first, last)) deletions.replace(whole.revision(), whole);
        Map<Long, Contract.Request> requests = new HashMap<>();
        deletions.forEach((revision, one) -> {
            List<Bytes> named =
                    one.sample().stream().limit(NAMED_MAX).map(Edit::key).toList();
            if (one.count() > 1) requests.put(revision, new Contract.Request(one.count(), one.prefix(), named));
        });
        return requests;
    }

    private boolean isRoutine(Bytes key) {
        KubernetesKey object = source.decoder().key(key);
        return object == null ? key.equals(COMPACTOR) : Summaries.isRoutine(object);
    }

    private Predicate<Edit> filter(Query query) throws Problem {
        Bytes prefix = query.prefix("prefix");
        String kind = query.word("kind", "", "created", "updated", "terminating", "deleted");
        String namespace = RawText.of(query.prefix("namespace"));
        String resource = RawText.of(query.prefix("resource"));
        return edit -> {
            if (!edit.key().startsWith(prefix) || !(kind.isEmpty() || kind.equals(ReportText.of(edit.kind()))))
                return false;
            if (namespace.isEmpty() && resource.isEmpty()) return true;
            KubernetesKey object = source.decoder().key(edit.key());
            return object != null
                    && (namespace.isEmpty() || namespace.equals(object.namespace()))
                    && (resource.isEmpty() || resource.equals(object.resource()));
        };
    }
}
