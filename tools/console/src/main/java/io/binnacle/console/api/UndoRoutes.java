package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.PlanContract;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Deletion;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.PrefixSearch;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.SnapshotCatalog;
import io.binnacle.console.source.SnapshotHash;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.DeletedKeys;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.Remainder;
import io.binnacle.toolkit.restore.Revisions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the undo of a deletion or of other changes, or the way back to a moment.
 *
 * @param commands gives the command line for a query
 */
public record UndoRoutes(Source source, Plans plans, Commands commands) {
    /** Writes a plan as a command line. */
    public interface Commands {
        /** Null if the page should show none. {@code when} is the flag that names the revisions. */
        @Nullable
        String line(Query query, String when) throws Problem;
    }

    /** Where a plan leads, the flag that leads there too, and what it leaves of a deletion. */
    private record Goal(KeySelection keys, RevisionView past, Reversal reversal, String flag, Remainder rest) {}

    private static final List<String> SUBJECTS = List.of("key", "prefix", "namespace");

    /** Compares some keys with the past, and keeps the writes that lead back to it. */
    public PlanContract.UndoPlan plan(Query query) throws IOException {
        long clusterId = plans.clusterId();
        String subject = subject(query);
        Goal goal = query.has("undo") ? undoing(query, clusterId) : goal(query);
        KeySelection keys = goal.keys;
        RevisionView past = goal.past;
        if (past.origin() == Origin.BACKUP) source.checkBackups(clusterId);
        List<String> dangers = new ArrayList<>();
        if (query.has("prefix")) {
            boolean deletes = query.flag("deleteNewer");
            String breadth = plain(query).breadthDanger(source.decoder().prefixes(), plans.cluster(), deletes);
            if (deletes && !breadth.isEmpty()) throw Problem.invalid(breadth);
            dangers.add(breadth);
        }
        List<String> warnings = new ArrayList<>();
        Revisions gap = source.unlisted();
        if (gap != null
                && past.revision() == gap.first() - 1
                && query.text("at").isEmpty()) {
            warnings.add("the changes of revisions " + gap + " are in no backup, so these values may be older than"
                    + " the lost ones");
        }

        if (query.has("namespace")) warnings.addAll(source.decoder().survey().warnings());
        SnapshotCatalog.Saved saved =
                past.origin() == Origin.SNAPSHOT ? source.snapshots().holding(past.revision()) : null;
        if (saved != null && saved.hash() == SnapshotHash.ABSENT)
            warnings.add(saved.name() + " has no checksum, so damage may not show");
        if (saved != null || query.flag("fromSnapshot"))
            warnings.addAll(source.checkedSnapshots().known().someFaults());
        if (saved != null) dangers.add(source.doubt(past.revision()));
        if (query.flag("fromSnapshot") && Stream.of("at", "deletion", "undo").noneMatch(query::has))
            dangers.add(source.snapshots().newerUnread(past.revision()));
        var draft = new Plans.Draft(
                "put back " + subject + " as of revision " + past.revision(),
                keys,
                query.has("undo") || query.flag("deleteNewer"),
                past,
                () -> goal.reversal.values().apply(past.pairs(keys.range(), keys.filter())),
                warnings,
                goal.rest,
                dangers,
                goal.reversal,
                UnaryOperator.identity());
        return plans.make(draft, query, "brings back", commands.line(query, goal.flag));
    }

    /** Feeds the deletions of some revisions. Those that have left the journal are found by comparison. */
    private void follow(Remainder rest, Revisions span) throws IOException {
        for (Deletion one : source.dropped(span.first(), span.last())) {
            if (!source.canShow(one.revision() - 1) || !source.canShow(one.revision())) {
                one.sample().forEach(edit -> rest.add(edit.revision(), edit.key()));
                continue;
            }
            try (OrderedPairs before = source.at(one.revision() - 1).pairs(Keys.under(one.prefix()), _ -> true);
                    OrderedPairs after = source.at(one.revision()).pairs(Keys.under(one.prefix()), _ -> true)) {
                Difference.each(before, after, key -> {
                    if (key.isDeletion()) rest.add(one.revision(), key.key());
                });
            }
        }
        follow(rest, source.editsSoFar(span.first(), span.last()));
    }

    private static void follow(Remainder rest, List<Edit> edits) {
        for (Edit edit : edits) {
            if (!edit.after().exists()) rest.add(edit.revision(), edit.key());
        }
    }

    /** {@code undo} is the id of an applied plan, or a list of revisions. */
    private Goal undoing(Query query, long clusterId) throws IOException {
        String undo = query.text("undo");
        String list = undo.matches("(\\w+-){4}\\w+") ? plans.applied(undo, clusterId) : undo;
        List<Revisions> runs = new ArrayList<>();
        for (String text : list.split(",", -1)) {
            Revisions run = Revisions.parse(text);
            if (run == null || (!runs.isEmpty() && run.first() <= runs.getLast().last()))
                throw Problem.invalid("undo takes ascending revisions, such as 12-15,17");
            runs.add(run);
        }
        RevisionView past = before(runs.getFirst());
        KeySelection named = selection(query, past);
        Reversal reversal = Reversal.ofChanges(source, named, runs, past.revision());
        Remainder rest = new Remainder(named::contains);
        for (Revisions run : runs) follow(rest, run);
        return new Goal(selection(reversal.undone().navigableKeySet()), past, reversal, "--undo=" + list, rest);
    }

    private Goal goal(Query query) throws IOException {
        if (query.has("deletion")) {
            Revisions span = Revisions.parse(query.text("deletion"));
            if (span == null) throw Problem.invalid("deletion takes revisions, such as 9051-9480");
            return deletion(query, span, before(span));
        }
        if (!query.text("at").isEmpty()) return moment(query, source.at(source.revision(query.text("at"))));
        KeyRange own = query.has("namespace")
                ? KeyRange.point(namespaceKey(query))
                : plain(query).range();
        long until = source.revision(query.text("until"));
        Revisions span = query.has("prefix") || query.flag("fromSnapshot")
                ? null
                : orUnlisted(lastDeletion(own.from(), until), own.from(), until);
        RevisionView past = source.at(lastWhole(query, own, span == null ? 0 : span.first() - 1, until));
        return span == null ? moment(query, past) : deletion(query, span, past);
    }

    /** To bring back only what is missing undoes deletions, whose requests are known while they are listed. */
    private Goal moment(Query query, RevisionView past) throws IOException {
        KeySelection keys = selection(query, past);
        Remainder rest = new Remainder(keys::contains);
        if (query.flag("onlyMissing")) follow(rest, source.editsSoFar(past.revision() + 1, source.last()));
        return new Goal(keys, past, Reversal.NONE, "--at=" + past.revision(), rest);
    }

    /** To delete the newer keys means the whole moment. A namespace's deletion takes all that it held at its mark. */
    private Goal deletion(Query query, Revisions span, RevisionView past) throws IOException {
        boolean whole = query.has("namespace") && !query.has("deletion") && past.revision() == span.first() - 1;
        KeySelection keys = selection(query, past);
        Reversal reversal = whole || query.flag("deleteNewer") ? null : Reversal.ofDeletion(source, keys, span, past);
        Remainder rest = new Remainder(keys::contains);
        if (hasSubject(query)) follow(rest, span);
        if (reversal == null) return new Goal(keys, past, Reversal.NONE, "--at=" + past.revision(), rest);
        if (!hasSubject(query) && !reversal.lost().isEmpty())
            keys = selection(new TreeSet<>(reversal.lost().keySet()));
        return new Goal(keys, past, reversal, "--deletion=" + span, rest);
    }

    private Bytes namespaceKey(Query query) throws IOException {
        return new PrefixSearch(source).namespaceKey(RawText.of(query.key("namespace")));
    }

    /** The moment just before some revisions, or else the nearest earlier one that can be shown. */
    private RevisionView before(Revisions span) throws IOException {
        long wanted = span.first() - 1;
        if (!source.canShow(wanted)) source.checkedSnapshots();
        return source.at(source.spans().stream()
                .filter(shown -> shown.first() <= wanted)
                .mapToLong(shown -> Math.min(wanted, shown.last()))
                .max()
                .orElse(wanted));
    }

    private static boolean hasSubject(Query query) {
        return SUBJECTS.stream().anyMatch(query::has);
    }

    private static String subject(Query query) throws Problem {
        List<String> given = SUBJECTS.stream().filter(query::has).toList();
        if (given.isEmpty() && query.has("undo")) return "undo " + Keys.text(query.key("undo"));
        if (given.isEmpty() && query.has("deletion") && !query.flag("deleteNewer"))
            return "deletion " + Keys.text(query.key("deletion"));
        if (given.size() != 1) throw Problem.invalid("give one of key, prefix and namespace");
        return given.getFirst() + " " + Keys.text(query.key(given.getFirst()));
    }

    static KeySelection selection(NavigableSet<Bytes> keys) {
        return new KeySelection(new KeyRange(keys.first(), Keys.after(keys.last())), keys::contains, Scope.Shape.RANGE);
    }

    /** The revision {@code whole}, just before a deletion, if it can be shown, or else the last snapshot with it. */
    private long lastWhole(Query query, KeyRange range, long whole, long until) throws IOException {
        if (source.canShow(whole)) return whole;
        long saved = source.checkedSnapshots().newestWith(range, whole > 0 ? whole : until);
        if (saved > 0 || whole > 0) return saved > 0 ? saved : whole;
        List<String> faults = source.snapshots().known().faults();
        String searched =
                query.has("namespace") ? " (" + source.decoder().survey().searched() + ")" : "";
        if (query.flag("fromSnapshot"))
            throw Problem.missing(
                    "no snapshot has it: " + (faults.isEmpty() ? "check the name" : faults.getFirst()) + searched);
        if (query.has("prefix")) throw Problem.invalid("choose the moment to put the prefix back from");
        throw Problem.missing("it was not deleted in the latest changes: choose the moment yourself" + searched);
    }

    private KeySelection selection(Query query, RevisionView past) throws IOException {
        if (!hasSubject(query)) return new KeySelection(Keys.under(source.prefix()), _ -> true, Scope.Shape.RANGE);
        if (!query.has("namespace")) return plain(query);
        return KeySelection.namespace(RawText.of(query.key("namespace")), new PrefixSearch(source).with(past));
    }

    private static KeySelection plain(Query query) throws Problem {
        if (query.has("key")) return new KeySelection(KeyRange.point(query.key("key")), _ -> true, Scope.Shape.KEY);
        return new KeySelection(Keys.under(query.key("prefix")), _ -> true, Scope.Shape.RANGE);
    }

    /** The unlisted revisions after the newest backup, if they deleted the key; or else the listed deletion. */
    private @Nullable Revisions orUnlisted(@Nullable Revisions listed, Bytes key, long until) throws IOException {
        Revisions gap = source.unlisted();
        if (gap == null || until < gap.last() || (listed != null && listed.last() >= gap.first())) return listed;
        KeyValue saved = source.at(gap.first() - 1).get(key);
        return new Difference(saved, source.at(until).get(key)).isDeletion() ? gap : listed;
    }

    /**
     * A key's last deletion up to a revision, or null. A Kubernetes object's begins when it is marked, and a
     * namespace's when its own object is. It lasts until the key is written again.
     */
    private @Nullable Revisions lastDeletion(Bytes key, long until) throws IOException {
        Backups backups = source.backups();
        if (backups != null) backups.awaitChanges();
        long began = 0;
        long ended = source.last();
        for (Edit edit : source.listed(1, ended).reversed()) {
            if (!edit.key().equals(key)) continue;
            if (began != 0 && edit.kind() != ChangeLogEntry.Kind.TERMINATING) break;
            if (!DeletedKeys.ends(edit.kind())) {
                ended = edit.revision() - 1;
            } else if (edit.revision() <= until) {
                began = edit.revision();
            }
        }
        return began == 0 ? null : new Revisions(began, ended);
    }
}
