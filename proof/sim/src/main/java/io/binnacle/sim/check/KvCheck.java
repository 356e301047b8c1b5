package io.binnacle.sim.check;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Check;
import io.binnacle.sim.client.LeaseFact;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Checks that key operations are linearizable. Every response and every change carries a revision, so the order is
 * known and needs no search. Each response must match the model at its position, each revision must come from exactly
 * one operation or the end of a lease, and no position may contradict the real-time order of operations.
 */
public final class KvCheck {

    private static final String NAME = "linearizability";

    private final KvHistory history;
    private final List<Operation> operations;
    /** For each revision, when a client first saw it or a later one. */
    private final long[] seenNanos;
    /** The operation that produced each revision. */
    private final Map<Long, Operation> authors = new HashMap<>();

    private final List<LeaseEnd> leaseEnds = new ArrayList<>();

    /** The end of a lease, inferred from the deletion of its keys. */
    public record LeaseEnd(long lease, long revision) {}

    /**
     * The lease facts that follow from a valid history.
     *
     * @param leaseEnds changes that only the end of a lease can explain
     * @param refused lease facts implied by rejections
     * @param authors the operation that produced each revision, where responses show it
     */
    public record Findings(List<LeaseEnd> leaseEnds, List<LeaseFact.Gone> refused, Map<Long, Operation> authors) {}

    private KvCheck(KvHistory history, List<Operation> operations, long[] seenNanos) {
        this.history = history;
        this.operations = operations;
        this.seenNanos = seenNanos;
    }

    /**
     * Checks all operations.
     *
     * @param inherited the last revision from before a fork, which none of these operations needs to explain
     * @param watchedNanos the true time at which a watcher first received each revision; {@link Long#MAX_VALUE} if none
     *     did
     * @throws Violation if the operations are not linearizable
     */
    public static Findings check(KvHistory history, long inherited, List<Operation> operations, long[] watchedNanos) {
        List<Operation> ofKeys = new ArrayList<>(operations);
        ofKeys.removeIf(each -> each.request() instanceof CompactionRequest);
        KvCheck check = new KvCheck(history, ofKeys, Arrays.copyOf(watchedNanos, (int) history.revision() + 1));
        List<Operation> done = check.with(Operation.Outcome.DONE);
        done.forEach(check::place);
        check.realTime(done);
        check.authorsOfTheRest((int) inherited + 1);
        Compactions.check(operations);
        List<LeaseFact.Gone> refused = Refusals.check(history, operations, check.seenNanos, check.authors);
        return new Findings(check.leaseEnds, refused, check.authors);
    }

    private List<Operation> with(Operation.Outcome outcome) {
        List<Operation> chosen = new ArrayList<>(operations);
        chosen.removeIf(each -> each.outcome() != outcome);
        return chosen;
    }

    private static boolean writes(Message request) {
        return !KvModel.parts(request).stream().allMatch(RangeRequest.class::isInstance);
    }

    /** Locates a response in the history and compares it with the model's. */
    private void place(Operation operation) {
        long revision = operation.revision();
        if (revision < 1 || revision > history.revision()) {
            throw new Violation(
                    NAME,
                    "revision " + revision + " is not in a history that ends at " + history.revision() + ": "
                            + operation);
        }
        Message answer = bare(Check.present(operation.response()));
        boolean mayWrite = writes(operation.request());
        if (mayWrite && revision >= 2) {
            KvModel.Effect effect = KvModel.judge(operation.request(), history, revision - 1);
            if (!effect.events().isEmpty()
                    && answer.equals(effect.response())
                    && same(effect.events(), history.changes(revision))) {
                Operation other = authors.put(revision, operation);
                if (other != null) {
                    throw new Violation(
                            NAME, "revision " + revision + " was assigned twice: " + other + " and " + operation);
                }
                return;
            }
        }
        KvModel.Effect effect = KvModel.judge(operation.request(), history, revision);
        if (effect.events().isEmpty() && answer.equals(effect.response())) return;
        throw new Violation(
                NAME,
                "no point in the history explains " + operation + "; the changes at revision " + revision + " were "
                        + text(history.changes(revision)) + ", the model returns "
                        + text(String.valueOf(effect.response())));
    }

    static String text(Object shown) {
        return shown.toString().replaceAll("\\s+", " ");
    }

    /** Ignores the previous key-value pair, which watch events have and model events lack. */
    private static boolean same(List<Event> modelled, List<Event> watched) {
        if (modelled.size() != watched.size()) return false;
        for (int at = 0; at < modelled.size(); at++) {
            if (modelled.get(at).getType() != watched.get(at).getType()) return false;
            if (!modelled.get(at).getKv().equals(watched.get(at).getKv())) return false;
        }
        return true;
    }

    /** A response without its headers. */
    private static Message bare(Message response) {
        Message.Builder bare =
                response.toBuilder().clearField(response.getDescriptorForType().findFieldByName("header"));
        if (!(bare instanceof TxnResponse.Builder txn)) return bare.build();
        for (ResponseOp.Builder one : txn.getResponsesBuilderList())
            one.getAllFields().forEach((field, inner) -> one.setField(field, bare((Message) inner)));
        return txn.build();
    }

    /**
     * Checks real-time order: an operation cannot precede anything that returned before it was called, and a write must
     * come strictly after.
     */
    private void realTime(List<Operation> done) {
        for (Operation operation : done) {
            int revision = (int) operation.revision();
            seenNanos[revision] = Math.min(seenNanos[revision], operation.returnedNanos());
        }
        for (int revision = seenNanos.length - 2; revision >= 0; revision--) {
            seenNanos[revision] = Math.min(seenNanos[revision], seenNanos[revision + 1]);
        }
        done.sort(Comparator.comparingLong(Operation::calledNanos));
        int atLeast = 1; // the latest revision seen before the call
        for (Operation operation : done) {
            while (atLeast + 1 < seenNanos.length && seenNanos[atLeast + 1] < operation.calledNanos()) atLeast++;
            int revision = (int) operation.revision();
            boolean wrote = authors.get((long) revision) == operation;
            if (wrote && seenNanos[revision] < operation.calledNanos()) {
                throw new Violation(NAME, "its revision was seen before it was called: " + operation);
            }
            if (KvModel.isSerializable(operation.request())) continue;
            if (revision < atLeast) {
                throw new Violation(
                        NAME,
                        "stale: revision " + atLeast + " had been seen "
                                + (operation.calledNanos() - seenNanos[atLeast]) + " ns before the call: " + operation);
            }
        }
    }

    /**
     * Each revision without an acknowledged author must come from a distinct operation with an unknown outcome, or from
     * the end of a lease.
     */
    private void authorsOfTheRest(int first) {
        List<Operation> unknown = with(Operation.Outcome.UNKNOWN);
        unknown.removeIf(each -> !writes(each.request()));
        Map<Operation, Integer> takenBy = new HashMap<>();
        Map<Integer, List<Operation>> candidates = new HashMap<>();
        for (int revision = first; revision <= history.revision(); revision++) {
            if (authors.containsKey((long) revision)) continue;
            List<Operation> fitting = new ArrayList<>();
            for (Operation operation : unknown) {
                if (operation.calledNanos() >= seenNanos[revision]
                        || !mayChange(operation.request(), history.changes(revision))) {
                    continue;
                }
                KvModel.Effect effect = KvModel.judge(operation.request(), history, revision - 1);
                if (same(effect.events(), history.changes(revision))) fitting.add(operation);
            }
            long lease = leaseEndedAt(revision);
            if (lease != 0) {
                if (fitting.isEmpty()) leaseEnds.add(new LeaseEnd(lease, revision));
                continue;
            }
            candidates.put(revision, fitting);
            if (!assign(revision, candidates, takenBy, new ArrayList<>())) {
                throw new Violation(
                        NAME,
                        "no request accounts for revision " + revision + ": " + text(history.changes(revision))
                                + refused(revision));
            }
        }
    }

    /** Describes a rejected operation that would otherwise explain the revision. */
    private String refused(int revision) {
        for (Operation operation : with(Operation.Outcome.REFUSED)) {
            KvModel.Effect effect = KvModel.judge(operation.request(), history, revision - 1L);
            if (same(effect.events(), history.changes(revision))) return ", which was refused: " + operation;
        }
        return "";
    }

    /** A pre-filter that avoids running the model on requests that cannot match, mostly single-key ones. */
    private static boolean mayChange(Message request, List<Event> changes) {
        return switch (request) {
            case PutRequest put ->
                changes.size() == 1 && changes.getFirst().getKv().getKey().equals(put.getKey());
            case DeleteRangeRequest delete
            when delete.getRangeEnd().isEmpty() ->
                changes.size() == 1 && changes.getFirst().getKv().getKey().equals(delete.getKey());
            case DeleteRangeRequest _ -> changes.getFirst().getType() == Event.EventType.DELETE;
            case TxnRequest txn -> KvModel.parts(txn).stream().anyMatch(part -> mayChange(part, changes.subList(0, 1)));
            default -> !(request instanceof RangeRequest);
        };
    }

    /** One step of the matching search, which may take an operation from another revision that has an alternative. */
    private static boolean assign(
            int revision,
            Map<Integer, List<Operation>> candidates,
            Map<Operation, Integer> takenBy,
            List<Operation> tried) {
        for (Operation operation : candidates.getOrDefault(revision, List.of())) {
            if (tried.contains(operation)) continue;
            tried.add(operation);
            Integer other = takenBy.get(operation);
            if (other == null || assign(other, candidates, takenBy, tried)) {
                takenBy.put(operation, revision);
                return true;
            }
        }
        return false;
    }

    /** The lease whose keys were all deleted at this revision, with no other changes; 0 if there is no such lease. */
    private long leaseEndedAt(int revision) {
        NavigableMap<String, KeyValue> before = history.look(revision - 1L);
        List<Event> changes = history.changes(revision);
        long lease = 0;
        for (Event event : changes) {
            KeyValue pair = before.get(KvHistory.name(event.getKv().getKey()));
            if (event.getType() != Event.EventType.DELETE || pair == null || pair.getLease() == 0) return 0;
            if (lease != 0 && pair.getLease() != lease) return 0;
            lease = pair.getLease();
        }
        int attached = 0;
        for (KeyValue pair : before.values()) {
            if (pair.getLease() == lease) attached++;
        }
        return attached == changes.size() ? lease : 0;
    }
}
