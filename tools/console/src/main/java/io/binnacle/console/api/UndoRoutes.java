package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.SnapshotHash;
import io.binnacle.console.source.Snapshots;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Node;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.KeySelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the way back to an earlier revision, or to just before an applied plan.
 *
 * @param commands gives the command line for a query and its revision
 */
public record UndoRoutes(Source source, Plans plans, Commands commands) {
    /** Writes a plan as a command line. */
    public interface Commands {
        /** Null if the page should show none. */
        @Nullable
        String line(Query query, long revision) throws Problem;
    }

    private static final List<String> SUBJECTS = List.of("key", "prefix", "namespace", "undo");
    /** Compares some keys with a moment, and keeps the writes that lead back to it. */
    public Contract.UndoPlan plan(Query query) throws IOException {
        long clusterId = plans.clusterId();
        String subject = subject(query);
        Plans.Applied undone = query.has("undo") ? plans.applied(query.text("undo"), clusterId) : null;
        NavigableMap<Bytes, Edit> written = undone == null ? Collections.emptyNavigableMap() : writtenBy(undone);
        KeySelection keys = undone == null ? selection(query) : selection(written.navigableKeySet());
        RevisionView past =
                source.at(undone == null ? revision(query) : undone.revisions().getFirst() - 1);
        if (past.origin() == Origin.BACKUP) source.checkBackups(clusterId);
        RevisionView live = source.at("");
        List<String> dangers = new ArrayList<>();
        if (query.has("prefix") && hasAllObjects(query.key("prefix"), live)) {
            String everywhere = " objects all over Kubernetes: choose a namespace or a longer prefix";
            if (query.flag("deleteNewer")) throw Problem.invalid("this would delete newer" + everywhere);
            dangers.add("this would write old" + everywhere);
        }
        List<String> warnings = new ArrayList<>();
        if (query.has("namespace")) warnings.addAll(missingOutside(query.text("namespace"), live, past));
        Snapshots.Saved saved =
                past.origin() == Origin.SNAPSHOT ? source.snapshots().holding(past.revision()) : null;
        if (saved != null && saved.hash() == SnapshotHash.ABSENT)
            warnings.add(saved.name() + " has no checksum, so damage may not show");
        if (saved != null || query.flag("fromSnapshot"))
            warnings.addAll(source.checkedSnapshots().known().someFaults());
        if (saved != null) dangers.add(source.doubt(past.revision()));
        var draft = new Plans.Draft(
                "put back " + subject + " as of revision " + past.revision(),
                keys,
                undone != null || query.flag("deleteNewer"),
                past,
                () -> past.pairs(keys.range(), keys.filter()),
                warnings,
                dangers,
                written);
        return plans.make(draft, query, undone == null ? commands.line(query, past.revision()) : null);
    }

    private static String subject(Query query) throws Problem {
        List<String> given = SUBJECTS.stream().filter(query::has).toList();
        if (given.size() != 1) throw Problem.invalid("give one of key, prefix and namespace");
        return given.getFirst() + " " + Keys.text(query.key(given.getFirst()));
    }

    private boolean hasAllObjects(Bytes prefix, RevisionView live) throws IOException {
        for (Bytes registry : source.decoder().prefixes().bytes()) {
            if (registry.startsWith(prefix)
                    && !live.names(Keys.under(registry), 1).isEmpty()) return true;
        }
        return false;
    }

    /** Warns of the objects that belonged to a namespace without being in it, and are gone. */
    private List<String> missingOutside(String namespace, RevisionView live, RevisionView past) throws IOException {
        List<String> gone = new ArrayList<>();
        for (String kind : List.of("persistentvolumes", "ipaddresses")) {
            try (OrderedPairs pairs =
                    past.pairs(Keys.under(source.decoder().prefixes().key(kind, "", "")), _ -> true)) {
                for (KeyValue pair; gone.size() < Plans.KEYS_MAX && (pair = pairs.next()) != null; ) {
                    Node spec = source.decoder().decode(pair).tree().get("spec");
                    boolean belonged = Stream.of("claimRef", "parentRef")
                            .anyMatch(
                                    owner -> spec.get(owner, "namespace").text().equals(namespace));
                    if (belonged && live.get(pair.key()) == null) gone.add(Keys.text(pair.key()));
                }
            }
        }
        if (gone.isEmpty()) return List.of();
        return List.of("also gone, but outside the namespace and so not in this plan: " + String.join(", ", gone));
    }

    private NavigableMap<Bytes, Edit> writtenBy(Plans.Applied undo) throws IOException {
        NavigableMap<Bytes, Edit> edits = new TreeMap<>();
        for (long revision : undo.revisions())
            source.edits(revision, revision).forEach(edit -> edits.put(edit.key(), edit));
        if (edits.size() != undo.written()) {
            throw Problem.missing(
                    "the keys of that undo are not all listed: put their prefix or namespace back to revision "
                            + (undo.revisions().getFirst() - 1));
        }
        return edits;
    }

    private static KeySelection selection(NavigableSet<Bytes> keys) {
        return new KeySelection(new KeyRange(keys.first(), Keys.after(keys.last())), keys::contains, Scope.Shape.RANGE);
    }

    /** Without a moment: just before the deletion if that can be shown, or else the last snapshot that had it. */
    private long revision(Query query) throws IOException {
        if (!query.text("at").isEmpty()) return source.revision(query.text("at"));
        KeyRange range = query.has("namespace")
                ? KeyRange.point(source.decoder().prefixes().key("namespaces", "", RawText.of(query.key("namespace"))))
                : selection(query).range();
        long until = source.revision(query.text("until"));
        long whole = query.has("prefix") || query.flag("fromSnapshot") ? 0 : beforeDeletion(range.from(), until);
        if (source.canShow(whole)) return whole;
        long saved = source.checkedSnapshots().newestWith(range, whole > 0 ? whole : until);
        if (saved > 0 || whole > 0) return saved > 0 ? saved : whole;
        List<String> faults = source.snapshots().known().faults();
        if (query.flag("fromSnapshot"))
            throw Problem.missing("no snapshot has it: " + (faults.isEmpty() ? "check the name" : faults.getFirst()));
        if (query.has("prefix")) throw Problem.invalid("choose the moment to put the prefix back from");
        throw Problem.missing("it was not deleted in the latest changes: choose the moment yourself");
    }

    private KeySelection selection(Query query) throws Problem {
        if (query.has("key")) return new KeySelection(KeyRange.point(query.key("key")), _ -> true, Scope.Shape.KEY);
        if (query.has("prefix")) return new KeySelection(Keys.under(query.key("prefix")), _ -> true, Scope.Shape.RANGE);
        return KeySelection.namespace(
                RawText.of(query.key("namespace")), source.decoder().prefixes());
    }

    /** A Kubernetes object's deletion begins when it is marked, and a namespace's when its own object is. */
    private long beforeDeletion(Bytes key, long until) throws IOException {
        long began = 0;
        for (Edit edit : source.listed(1, until).reversed()) {
            if (!edit.key().equals(key)) continue;
            boolean ending = edit.kind() == ChangeLogEntry.Kind.TERMINATING
                    || (edit.kind() == ChangeLogEntry.Kind.DELETED && began == 0);
            if (ending) {
                began = edit.revision();
            } else if (began != 0) {
                break;
            }
        }
        return Math.max(0, began - 1);
    }
}
