package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.contract.ContractJson;
import io.binnacle.console.contract.PlanContract;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Store.Lease;
import io.binnacle.console.web.Query;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.Approval;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.Omission;
import io.binnacle.toolkit.restore.PutBack;
import io.binnacle.toolkit.restore.Remainder;
import io.binnacle.toolkit.restore.Revisions;
import io.binnacle.toolkit.restore.Safeguards;
import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes many keys with the engine of {@code put-back}. Thread-safe.
 *
 * <ol>
 *   <li>{@link #make} compares the keys with what they should become, and keeps the writes under a random id.
 *   <li>The user sees the differences, and confirms.
 *   <li>{@link #apply} takes the plan out, checks that the same cluster answers, and writes each key that has not
 *       changed since the plan was made.
 *   <li>The revisions that it made are remembered under that id, so that it can be undone, even if it stopped.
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

    /**
     * What to plan.
     *
     * @param subject for the log
     * @param deletes whether selected keys that are not wanted are deleted
     * @param past the moment that the wanted keys and their leases come from
     * @param wanted opens the keys as they should become
     * @param rest the keys that the same requests deleted and that are not selected
     * @param dangers why the plan needs force
     * @param original gives the key that a key is copied from, or that key itself
     */
    record Draft(
            String subject,
            KeySelection keys,
            boolean deletes,
            RevisionView past,
            IOSupplier<OrderedPairs> wanted,
            List<String> warnings,
            Remainder rest,
            List<String> dangers,
            Reversal reversal,
            UnaryOperator<Bytes> original) {
        Draft(
                String subject,
                KeySelection keys,
                boolean deletes,
                RevisionView past,
                IOSupplier<OrderedPairs> wanted,
                UnaryOperator<Bytes> original) {
            this(subject, keys, deletes, past, wanted, List.of(), Remainder.none(), List.of(), Reversal.NONE, original);
        }
    }

    /** Sees all keys of each plan that is made. A page gets only the first. */
    public interface Reader {
        void read(PlanContract.UndoPlan plan, PutBack writes) throws IOException;
    }

    private record Applied(List<Long> revisions, long clusterId) {}

    private record Rows(List<PlanContract.PlannedKey> written, List<PlanContract.PlannedKey> omitted) {}

    private record Kept(Plan plan, String danger, long madeNanos) {}

    private final Source source;
    private final Log log;
    private final UnaryOperator<String> pasted;
    private final Reader reader;
    private final LinkedHashMap<String, Kept> plans = new LinkedHashMap<>();
    private final LinkedHashMap<String, Applied> applied = new LinkedHashMap<>();

    /** {@code pasted} adds the connection flags to a command. */
    public Plans(Source source, Log log, UnaryOperator<String> pasted, Reader reader) {
        this.source = source;
        this.log = log;
        this.pasted = pasted;
        this.reader = reader;
    }

    /** {@code adds} is the verb for the keys that are missing. */
    PlanContract.UndoPlan make(Draft draft, Query choices, String adds, @Nullable String command) throws IOException {
        long clusterId = clusterId();
        Predicate<Approval> asked =
                one -> one == Approval.DELETE_NEWER ? draft.deletes : choices.flag(ContractJson.word(one));
        Safeguards safeguards = new Safeguards(source.decoder(), draft.keys.shape(), asked, draft.reversal.deleted());
        Scratch directory = Scratch.in(source.scratch());
        PutBack writes = new PutBack(safeguards, draft.original, directory.path());
        Plan plan = new Plan(writes, directory, new HashMap<>(), clusterId, draft.subject);
        boolean kept = false;
        try {
            RevisionView live = source.at("");
            UndoFilter filter = new UndoFilter(source.decoder(), choices, draft.reversal);
            compare(draft, filter, live, writes);
            Rows rows = rows(plan, filter, draft.past);
            String danger = danger(draft, filter, writes);
            String id = writes.changes() == 0 ? null : UUID.randomUUID().toString();
            PutBack.Risks risks = writes.risks(cluster(), draft.rest);
            Revisions whole = draft.rest.revisions();
            PlanContract.UndoPlan shown = new PlanContract.UndoPlan(
                    writes.sentence(adds),
                    writes.byKind(),
                    draft.past.shown(),
                    live.revision(),
                    new Contract.Counts(writes::count),
                    writes.count(Difference.Kind.UNCHANGED),
                    writes.newerKept(),
                    writes.shortfall() + filter.irrecoverable(),
                    risks.losses(),
                    whole == null ? null : whole.toString(),
                    rows.written,
                    new PlanContract.Choices(
                            safeguards.met(Omission.EXISTS),
                            safeguards.met(Omission.RECREATED),
                            safeguards.met(Omission.HELD),
                            safeguards.met(Omission.LEASED),
                            filter.kinds(),
                            safeguards.overwrites(),
                            writes.racesControllers(),
                            writes.omitted(),
                            rows.omitted),
                    id,
                    Stream.of(risks.warnings(), draft.warnings, filter.warnings())
                            .flatMap(List::stream)
                            .toList(),
                    danger.isEmpty() ? null : danger,
                    command);
            reader.read(shown, writes);
            if (id != null) keep(id, new Kept(plan, danger, System.nanoTime()));
            kept = id != null;
            return shown;
        } finally {
            if (!kept) plan.close();
        }
    }

    private String danger(Draft draft, UndoFilter filter, PutBack writes) throws IOException {
        return Stream.of(
                        draft.dangers,
                        filter.dangers(),
                        List.of(writes.replacementDanger(), writes.encryptionDanger(cluster())))
                .flatMap(List::stream)
                .filter(one -> !one.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** The revisions that an applied plan made, as a list of runs. */
    synchronized String applied(String id, long clusterId) throws Problem {
        Applied undo = applied.get(id);
        if (undo != null && undo.clusterId == clusterId) return Revisions.list(undo.revisions);
        throw Problem.missing("that undo is not remembered: the console's output names the revision before it");
    }

    private synchronized void remember(String id, Applied undo) {
        if (applied.size() == PLANS_MAX) applied.pollFirstEntry();
        applied.put(id, undo);
    }

    private void compare(Draft draft, UndoFilter filter, RevisionView live, PutBack writes) throws IOException {
        try (OrderedPairs now =
                        live.pairs(draft.keys.range(), draft.keys.filter().and(filter::see));
                OrderedPairs then = draft.wanted.get()) {
            writes.compare(now, then, filter::wants);
        } catch (PutBack.Incomplete incomplete) {
            throw new Problem(Problem.Kind.CONFLICT, incomplete.getMessage() + ": choose an earlier moment");
        }
        if (writes.foundNothing()) {
            boolean namespace = draft.keys.shape() == Scope.Shape.NAMESPACE;
            throw Problem.missing("no such key existed at revision " + draft.past.revision()
                    + (namespace ? " (" + source.decoder().survey().searched() + ")" : ""));
        }
    }

    /** Lists the first keys, with at least one for each reason to omit, and notes the leases of all. */
    private static Rows rows(Plan plan, UndoFilter filter, RevisionView past) throws IOException {
        Rows rows = new Rows(new ArrayList<>(), new ArrayList<>());
        Set<Omission> reasons = EnumSet.noneOf(Omission.class);
        plan.writes.each((difference, omission) -> {
            filter.note(difference, omission);
            KeyValue old = difference.to();
            if (omission == null && old != null && old.lease() != 0) noteLease(old.lease(), past, plan.ttls);
            List<PlanContract.PlannedKey> list = omission == null ? rows.written : rows.omitted;
            long at = Math.max(past.revision(), old == null ? 0 : old.modRevision());
            if ((omission != null && reasons.add(omission)) || list.size() < KEYS_MAX)
                list.add(new PlanContract.PlannedKey(difference.key().compact(), difference.kind(), at, omission));
        });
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
    LiveCluster cluster() throws Problem {
        FailoverClient connection = Check.present(source.connection());
        return new LiveCluster(connection.cluster(), connection.client());
    }

    private synchronized void keep(String id, Kept plan) throws IOException {
        if (plans.size() == PLANS_MAX) plans.pollFirstEntry().getValue().plan.close();
        plans.put(id, plan);
    }

    private synchronized Plan find(Query query) throws Problem {
        Kept kept = plans.get(query.text("id"));
        if (kept == null || System.nanoTime() - kept.madeNanos > PLAN_NANOS_MAX) {
            throw new Problem(Problem.Kind.CONFLICT, "the plan is used or too old: look at the differences again");
        }
        if (!kept.danger.isEmpty() && !query.flag("force")) throw new Problem(Problem.Kind.CONFLICT, kept.danger);
        return kept.plan;
    }

    /** Removes the requested plan, so that it is applied only once. */
    private synchronized Plan take(Query query) throws Problem {
        Plan plan = find(query);
        plans.remove(query.text("id"));
        return plan;
    }

    /** For a command, which waits where a page is refused. */
    public void awaitControllers(Query query) throws IOException {
        find(query).writes.awaitControllers(cluster(), log::warn);
    }

    /** Writes what a plan showed, except the keys that have changed since. */
    public PlanContract.UndoResult apply(Query query) throws IOException {
        if (!find(query).writes.controllersAllow(cluster()))
            throw new Problem(Problem.Kind.CONFLICT, PutBack.STOP_CONTROLLERS + ". Then confirm again");
        try (Plan plan = take(query)) {
            if (clusterId() != plan.clusterId) {
                throw new Problem(Problem.Kind.CONFLICT, "another cluster answers now than when the plan was made");
            }
            List<PlanContract.Skip> skips = new ArrayList<>();
            long written = write(query.text("id"), plan, (key, why) -> {
                if (skips.size() == KEYS_MAX) return;
                skips.add(new PlanContract.Skip(Bytes.of(key.toByteArray()), why));
            });
            List<Long> revisions = plan.writes.revisions();
            log.info("wrote " + written + " of " + plan.writes.changes() + " keys: " + plan.subject
                    + (written == 0 ? "" : "; the revision before was " + (revisions.getFirst() - 1)));
            return new PlanContract.UndoResult(written, plan.writes.changes() - written, skips);
        }
    }

    private long write(String id, Plan plan, BiConsumer<Bytes, String> skips) throws IOException {
        try {
            return plan.writes.write(cluster(), lease -> plan.ttls.getOrDefault(lease, LEASE_SECONDS), skips);
        } catch (PutBack.Stopped stopped) {
            log.warn(plan.subject + ": " + stopped.getMessage());
            log.warn("to undo it: "
                    + pasted.apply("binnacle put-back --undo=" + Revisions.list(plan.writes.revisions())));
            throw new Problem(Problem.Kind.STOPPED, Check.present(stopped.getMessage()));
        } finally {
            if (!plan.writes.revisions().isEmpty()) remember(id, new Applied(plan.writes.revisions(), plan.clusterId));
        }
    }

    @Override
    public synchronized void close() throws IOException {
        while (!plans.isEmpty()) plans.pollFirstEntry().getValue().plan.close();
    }
}
