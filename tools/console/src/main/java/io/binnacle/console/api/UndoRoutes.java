package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Store.Lease;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Node;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.PutBack;
import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Restores keys to an earlier revision with the engine of {@code put-back}.
 *
 * <ol>
 *   <li>{@link #plan} compares the keys with that revision, and keeps the writes under a random id.
 *   <li>The page shows the differences, and the user confirms.
 *   <li>{@link #apply} takes the plan out, checks that the same cluster answers, and writes each key that has not
 *       changed since the plan was made.
 *   <li>A later plan may name that id as {@code undo}. It leads the written keys back to just before the first write.
 * </ol>
 */
public final class UndoRoutes implements Closeable {
    private static final int PLANS_MAX = 4;
    static final int KEYS_MAX = 1_000;
    private static final long PLAN_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);
    private static final int LEASES_MAX = 10_000;
    private static final List<String> SUBJECTS = List.of("key", "prefix", "namespace", "undo");

    /** As {@code put-back --default-lease-ttl}. */
    private static final long LEASE_SECONDS = 3600;

    /** The writes of an undo, with copies of all that they need: their revision may be compacted meanwhile. */
    private record Plan(PutBack writes, Scratch directory, Map<Long, Long> ttls, long clusterId, String subject)
            implements Closeable {
        @Override
        public void close() throws IOException {
            try (directory) {
                writes.close();
            }
        }
    }

    private record Applied(List<Long> revisions, long written, long clusterId) {}

    private record Kept(Plan plan, String danger, long madeNanos) {}

    private final Source source;
    private final Log log;
    private final LinkedHashMap<String, Kept> plans = new LinkedHashMap<>();
    private final LinkedHashMap<String, Applied> applied = new LinkedHashMap<>();

    public UndoRoutes(Source source, Log log) {
        this.source = source;
        this.log = log;
    }

    /** Compares some keys with a moment, and keeps the writes that lead back to it. */
    public Contract.UndoPlan plan(Query query) throws IOException {
        if (source.connection() == null) {
            throw new Problem(Problem.Kind.UNSUPPORTED, "a snapshot is never written: give --endpoints instead");
        }
        String subject = subject(query);
        long clusterId = clusterId();
        Applied undone = query.has("undo") ? applied(query.text("undo"), clusterId) : null;
        KeySelection keys = undone == null ? selection(query) : writtenBy(undone);
        RevisionView past = source.at(undone == null ? revision(query) : undone.revisions.getFirst() - 1);
        if (past.origin() == Origin.BACKUP) source.checkBackups(clusterId);
        List<String> warnings = new ArrayList<>();
        Scope scope = new Scope(keys::contains, keys.shape(), source.decoder().prefix());
        Scratch directory = Scratch.in(source.scratch());
        PutBack writes =
                new PutBack(scope, undone != null || query.flag("deleteNewer"), false, directory.path(), warnings::add);
        Plan plan =
                new Plan(writes, directory, new HashMap<>(), clusterId, subject + " as of revision " + past.revision());
        boolean kept = false;
        try {
            RevisionView live = source.at("");
            if (query.has("prefix") && query.flag("deleteNewer")) checkNotAllObjects(query.key("prefix"), live);
            UndoFilter filter = new UndoFilter(source.decoder(), query);
            List<Contract.PlannedKey> rows = compare(keys, filter, live, past, plan, warnings);
            if (query.has("namespace")) warnings.addAll(missingOutside(query.text("namespace"), live, past));
            String danger = writes.danger(cluster());
            String id = writes.changes() == 0 ? null : UUID.randomUUID().toString();
            if (id != null) keep(id, new Kept(plan, danger, System.nanoTime()));
            kept = id != null;
            return new Contract.UndoPlan(
                    past.shown(),
                    live.revision(),
                    new Contract.Counts(writes::count),
                    writes.count(Difference.Kind.UNCHANGED),
                    writes.newerKept(),
                    rows,
                    filter.choices(),
                    id,
                    warnings,
                    danger.isEmpty() ? null : danger);
        } finally {
            if (!kept) plan.close();
        }
    }

    private static String subject(Query query) throws Problem {
        List<String> given = SUBJECTS.stream().filter(query::has).toList();
        if (given.size() != 1) throw Problem.invalid("give one of key, prefix and namespace");
        return given.getFirst() + " " + Keys.text(query.key(given.getFirst()));
    }

    private void checkNotAllObjects(Bytes prefix, RevisionView live) throws IOException {
        Bytes registry = Bytes.utf8(source.decoder().prefix());
        if (!registry.startsWith(prefix) || live.names(Keys.under(registry), 1).isEmpty()) return;
        throw Problem.invalid(
                "this would delete newer objects all over Kubernetes: choose a namespace or a longer prefix");
    }

    /** Warns of the objects that belonged to a namespace without being in it, and are gone. */
    private List<String> missingOutside(String namespace, RevisionView live, RevisionView past) throws IOException {
        List<String> gone = new ArrayList<>();
        for (String kind : List.of("persistentvolumes/", "ipaddresses/")) {
            try (OrderedPairs pairs =
                    past.pairs(Keys.under(Bytes.utf8(source.decoder().prefix() + kind)), _ -> true)) {
                for (KeyValue pair; gone.size() < KEYS_MAX && (pair = pairs.next()) != null; ) {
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

    private synchronized Applied applied(String id, long clusterId) throws Problem {
        Applied undo = applied.get(id);
        if (undo != null && undo.clusterId == clusterId) return undo;
        throw Problem.missing("that undo is not remembered: the console's output names the revision before it");
    }

    private synchronized void remember(String id, Applied undo) {
        if (applied.size() == PLANS_MAX) applied.pollFirstEntry();
        applied.put(id, undo);
    }

    private KeySelection writtenBy(Applied undo) throws IOException {
        NavigableSet<Bytes> keys = new TreeSet<>();
        for (long revision : undo.revisions) source.edits(revision, revision).forEach(edit -> keys.add(edit.key()));
        if (keys.size() != undo.written) {
            throw Problem.missing(
                    "the keys of that undo are not all listed: put their prefix or namespace back to revision "
                            + (undo.revisions.getFirst() - 1));
        }
        return new KeySelection(new KeyRange(keys.first(), Keys.after(keys.last())), keys::contains, Scope.Shape.RANGE);
    }

    private long revision(Query query) throws IOException {
        return query.text("at").isEmpty() ? beforeDeletion(query) : source.revision(query.text("at"));
    }

    private KeySelection selection(Query query) throws Problem {
        if (query.has("key")) return new KeySelection(KeyRange.point(query.key("key")), _ -> true, Scope.Shape.KEY);
        if (query.has("prefix")) return new KeySelection(Keys.under(query.key("prefix")), _ -> true, Scope.Shape.RANGE);
        return KeySelection.namespace(
                RawText.of(query.key("namespace")), source.decoder().prefix());
    }

    /** A Kubernetes object's deletion begins when it is marked, and a namespace's when its own object is. */
    private long beforeDeletion(Query query) throws IOException {
        if (query.has("prefix")) throw Problem.invalid("choose the moment to put the prefix back from");
        Bytes key = query.has("key")
                ? query.key("key")
                : Keys.parse(
                        Keys.text(Bytes.utf8(source.decoder().prefix())) + "namespaces/" + query.text("namespace"));
        long began = 0;
        for (Edit edit : source.listed(1, source.revision("")).reversed()) {
            if (!edit.key().equals(key)) continue;
            boolean ending = edit.kind() == ChangeLogEntry.Kind.TERMINATING
                    || (edit.kind() == ChangeLogEntry.Kind.DELETED && began == 0);
            if (ending) {
                began = edit.revision();
            } else if (began != 0) {
                break;
            }
        }
        if (began == 0) throw Problem.missing("it was not deleted in the latest changes: choose the moment yourself");
        return began - 1;
    }

    private List<Contract.PlannedKey> compare(
            KeySelection keys,
            UndoFilter filter,
            RevisionView live,
            RevisionView past,
            Plan plan,
            List<String> warnings)
            throws IOException {
        List<Contract.PlannedKey> rows = new ArrayList<>();
        PutBack writes = plan.writes;
        try (OrderedPairs now = live.pairs(keys.range(), keys.filter());
                OrderedPairs then = past.pairs(keys.range(), keys.filter())) {
            writes.compare(now, then, filter::admit, difference -> {
                KeyValue old = difference.to();
                if (old != null && old.lease() != 0) noteLease(old.lease(), past, plan.ttls);
                if (rows.size() == KEYS_MAX) return;
                rows.add(new Contract.PlannedKey(Bytes.of(difference.key().toByteArray()), difference.kind()));
            });
        } catch (PutBack.Incomplete incomplete) {
            throw new Problem(Problem.Kind.CONFLICT, incomplete.getMessage() + ": choose an earlier moment");
        }
        if (writes.foundNothing()) throw Problem.missing("no such key existed at revision " + past.revision());
        writes.warnOfMarks();
        if (!plan.ttls.isEmpty()) {
            warnings.add("some keys had a lease: one that has ended starts again, for an hour if its time is unknown");
        }
        return rows;
    }

    private static void noteLease(long id, RevisionView past, Map<Long, Long> ttls) throws IOException {
        if (ttls.containsKey(id)) return;
        if (ttls.size() == LEASES_MAX) throw Problem.invalid("the keys have too many leases: use etcdbrctl put-back");
        Lease lease = past.store().lease(id);
        ttls.put(id, lease == null ? LEASE_SECONDS : lease.grantedSeconds());
    }

    private long clusterId() throws Problem {
        long id = source.clusterId();
        if (id == 0) throw new Problem(Problem.Kind.UNAVAILABLE, source.name() + " does not answer");
        return id;
    }

    /** The cluster to write to. It borrows the connection's client, so the caller must not close it. */
    private LiveCluster cluster() throws Problem {
        FailoverClient connection = Check.present(source.connection());
        return new LiveCluster(connection.cluster(), connection.client());
    }

    private synchronized void keep(String id, Kept plan) throws IOException {
        if (plans.size() == PLANS_MAX) plans.pollFirstEntry().getValue().plan.close();
        plans.put(id, plan);
    }

    /** Removes the requested plan, so that it is applied only once. */
    private synchronized Plan take(Query query) throws Problem {
        Kept kept = plans.get(query.text("id"));
        if (kept == null || System.nanoTime() - kept.madeNanos > PLAN_NANOS_MAX) {
            throw new Problem(Problem.Kind.CONFLICT, "the plan is used or too old: look at the differences again");
        }
        if (!kept.danger.isEmpty() && !query.flag("force")) throw new Problem(Problem.Kind.CONFLICT, kept.danger);
        plans.remove(query.text("id"));
        return kept.plan;
    }

    /** Writes what a plan showed, except the keys that have changed since. */
    public Contract.UndoResult apply(Query query) throws IOException {
        try (Plan plan = take(query)) {
            if (clusterId() != plan.clusterId) {
                throw new Problem(Problem.Kind.CONFLICT, "another cluster answers now than when the plan was made");
            }
            List<Contract.Skip> skips = new ArrayList<>();
            long written = plan.writes.write(cluster(), id -> plan.ttls.getOrDefault(id, LEASE_SECONDS), (key, why) -> {
                if (skips.size() == KEYS_MAX) return;
                skips.add(new Contract.Skip(Bytes.of(key.toByteArray()), why));
            });
            List<Long> revisions = plan.writes.revisions();
            if (written > 0) remember(query.text("id"), new Applied(revisions, written, plan.clusterId));
            log.info("put back " + written + " of " + plan.writes.changes() + " keys: " + plan.subject
                    + (written == 0 ? "" : "; the revision before was " + (revisions.getFirst() - 1)));
            return new Contract.UndoResult(written, plan.writes.changes() - written, skips);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        while (!plans.isEmpty()) plans.pollFirstEntry().getValue().plan.close();
    }
}
