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
 * </ol>
 */
public final class UndoRoutes implements Closeable {
    private static final int PLANS_MAX = 4;
    static final int KEYS_MAX = 1_000;
    private static final long PLAN_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);
    private static final int LEASES_MAX = 10_000;

    /** As {@code put-back --default-lease-ttl}. */
    private static final long LEASE_SECONDS = 3600;

    /** The writes of an undo, with copies of all that they need: their revision may be compacted meanwhile. */
    private record Plan(PutBack writes, Scratch directory, Map<Long, Long> ttls, long clusterId) implements Closeable {
        @Override
        public void close() throws IOException {
            try (directory) {
                writes.close();
            }
        }
    }

    private record Kept(Plan plan, String danger, long madeNanos) {}

    private final Source source;
    private final Log log;
    private final LinkedHashMap<String, Kept> plans = new LinkedHashMap<>();

    public UndoRoutes(Source source, Log log) {
        this.source = source;
        this.log = log;
    }

    /** Compares some keys with a moment, and keeps the writes that lead back to it. */
    public Contract.UndoPlan plan(Query query) throws IOException {
        if (source.connection() == null) {
            throw new Problem(Problem.Kind.UNSUPPORTED, "a snapshot is never written: give --endpoints instead");
        }
        KeySelection keys = selection(query);
        RevisionView past = query.text("at").isEmpty() ? source.at(beforeDeletion(query)) : source.at(query.text("at"));
        long clusterId = clusterId();
        if (past.origin() == Origin.BACKUP) source.checkBackups(clusterId);
        List<String> warnings = new ArrayList<>();
        Scope scope = new Scope(keys::contains, keys.shape(), source.decoder().prefix());
        Scratch directory = Scratch.in(source.scratch());
        PutBack writes = new PutBack(scope, query.flag("deleteNewer"), false, directory.path(), warnings::add);
        Plan plan = new Plan(writes, directory, new HashMap<>(), clusterId);
        boolean kept = false;
        try {
            RevisionView live = source.at("");
            UndoFilter filter = new UndoFilter(source.decoder(), query);
            List<Contract.PlannedKey> rows = compare(keys, filter, live, past, plan, warnings);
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

    private KeySelection selection(Query query) throws Problem {
        if (Stream.of("key", "prefix", "namespace").filter(query::has).count() != 1) {
            throw Problem.invalid("give one of key, prefix and namespace");
        }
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
            log.info("put back " + written + " of " + plan.writes.changes() + " keys");
            return new Contract.UndoResult(written, plan.writes.changes() - written, skips);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        while (!plans.isEmpty()) plans.pollFirstEntry().getValue().plan.close();
    }
}
