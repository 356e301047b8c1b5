package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Store.Lease;
import io.binnacle.console.web.Query;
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
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes many keys with the engine of {@code put-back}. Thread-safe.
 *
 * <ol>
 *   <li>{@link #make} compares the keys with what they should become, and keeps the writes under a random id.
 *   <li>The user sees the differences, and confirms.
 *   <li>{@link #apply} takes the plan out, checks that the same cluster answers, and writes each key that has not
 *       changed since the plan was made.
 *   <li>The revisions that it made are remembered under that id, so that it can be undone.
 * </ol>
 */
public final class Plans implements Closeable {
    private static final int PLANS_MAX = 4;
    static final int KEYS_MAX = 1_000;
    private static final long PLAN_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);
    private static final int LEASES_MAX = 10_000;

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

    /** Opens the keys as they should become. */
    interface Wanted {
        OrderedPairs open() throws IOException;
    }

    /**
     * What to plan.
     *
     * @param subject for the log
     * @param deletes whether selected keys that are not wanted are deleted
     * @param past the moment that the wanted keys and their leases come from
     * @param dangers why the plan needs force
     * @param undone what the plan that this one reverses did to each key, or nothing
     */
    record Draft(
            String subject,
            KeySelection keys,
            boolean deletes,
            RevisionView past,
            Wanted wanted,
            List<String> warnings,
            List<String> dangers,
            Map<Bytes, Edit> undone) {
        Draft(String subject, KeySelection keys, boolean deletes, RevisionView past, Wanted wanted) {
            this(subject, keys, deletes, past, wanted, List.of(), List.of(), Map.of());
        }
    }

    record Applied(List<Long> revisions, long written, long clusterId) {}

    private record Kept(Plan plan, String danger, long madeNanos) {}

    private final Source source;
    private final Log log;
    private final LinkedHashMap<String, Kept> plans = new LinkedHashMap<>();
    private final LinkedHashMap<String, Applied> applied = new LinkedHashMap<>();

    public Plans(Source source, Log log) {
        this.source = source;
        this.log = log;
    }

    Contract.UndoPlan make(Draft draft, Query choices, @Nullable String command) throws IOException {
        long clusterId = clusterId();
        List<String> warnings = new ArrayList<>(draft.warnings);
        Scope scope = new Scope(
                draft.keys::contains, draft.keys.shape(), source.decoder().prefixes());
        Scratch directory = Scratch.in(source.scratch());
        PutBack writes = new PutBack(scope, draft.deletes, false, directory.path(), warnings::add);
        Plan plan = new Plan(writes, directory, new HashMap<>(), clusterId, draft.subject);
        boolean kept = false;
        try {
            RevisionView live = source.at("");
            UndoFilter filter = new UndoFilter(source.decoder(), choices, draft.undone);
            List<Contract.PlannedKey> rows = compare(draft, filter, live, plan, warnings);
            String danger = Stream.of(draft.dangers, filter.dangers(), List.of(writes.danger(cluster())))
                    .flatMap(List::stream)
                    .filter(one -> !one.isEmpty())
                    .collect(Collectors.joining("; "));
            String id = writes.changes() == 0 ? null : UUID.randomUUID().toString();
            if (id != null) keep(id, new Kept(plan, danger, System.nanoTime()));
            kept = id != null;
            return new Contract.UndoPlan(
                    draft.past.shown(),
                    live.revision(),
                    new Contract.Counts(writes::count),
                    writes.count(Difference.Kind.UNCHANGED),
                    writes.newerKept(),
                    rows,
                    filter.choices(),
                    id,
                    warnings,
                    danger.isEmpty() ? null : danger,
                    command);
        } finally {
            if (!kept) plan.close();
        }
    }

    synchronized Applied applied(String id, long clusterId) throws Problem {
        Applied undo = applied.get(id);
        if (undo != null && undo.clusterId == clusterId) return undo;
        throw Problem.missing("that undo is not remembered: the console's output names the revision before it");
    }

    private synchronized void remember(String id, Applied undo) {
        if (applied.size() == PLANS_MAX) applied.pollFirstEntry();
        applied.put(id, undo);
    }

    private List<Contract.PlannedKey> compare(
            Draft draft, UndoFilter filter, RevisionView live, Plan plan, List<String> warnings) throws IOException {
        List<Contract.PlannedKey> rows = new ArrayList<>();
        PutBack writes = plan.writes;
        RevisionView past = draft.past;
        try (OrderedPairs now =
                        live.pairs(draft.keys.range(), draft.keys.filter().and(filter::see));
                OrderedPairs then = draft.wanted.open()) {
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
        writes.warnOfDeletions();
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

    long clusterId() throws Problem {
        if (source.connection() == null) {
            throw new Problem(Problem.Kind.UNSUPPORTED, "a snapshot is never written: give --endpoints as well");
        }
        return source.askClusterId();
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
            long written = write(plan, (key, why) -> {
                if (skips.size() == KEYS_MAX) return;
                skips.add(new Contract.Skip(Bytes.of(key.toByteArray()), why));
            });
            List<Long> revisions = plan.writes.revisions();
            if (written > 0) remember(query.text("id"), new Applied(revisions, written, plan.clusterId));
            log.info("wrote " + written + " of " + plan.writes.changes() + " keys: " + plan.subject
                    + (written == 0 ? "" : "; the revision before was " + (revisions.getFirst() - 1)));
            return new Contract.UndoResult(written, plan.writes.changes() - written, skips);
        }
    }

    private long write(Plan plan, BiConsumer<Bytes, String> skips) throws IOException {
        try {
            return plan.writes.write(cluster(), id -> plan.ttls.getOrDefault(id, LEASE_SECONDS), skips);
        } catch (IOException failure) {
            List<Long> made = plan.writes.revisions();
            if (made.isEmpty()) throw failure;
            String partly =
                    "wrote only some keys: " + plan.subject + "; the revision before was " + (made.getFirst() - 1);
            log.warn(partly);
            throw new Problem(Problem.Kind.UNAVAILABLE, partly + ": " + Log.describe(failure));
        }
    }

    @Override
    public synchronized void close() throws IOException {
        while (!plans.isEmpty()) plans.pollFirstEntry().getValue().plan.close();
    }
}
