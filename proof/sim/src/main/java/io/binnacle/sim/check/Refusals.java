package io.binnacle.sim.check;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.LeaseLog;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Whether what was refused had to be refused at some moment of its call. That a revision was compacted is judged by
 * {@link Compactions}; that a lease is gone by {@link LeaseCheck}, which is told of it.
 */
final class Refusals {

    private static final String NAME = "refusal";
    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
    private static final String FUTURE = "etcdserver: mvcc: required revision is a future revision";
    private static final String NO_KEY = "etcdserver: key not found";
    private static final String NO_LEASE = "etcdserver: requested lease not found";
    private static final String NO_USER = "etcdserver: user name is empty";
    private static final String OLD_RIGHTS = "etcdserver: revision of auth store is old";
    private static final String LEARNER = "etcdserver: rpc not supported for learner";

    private Refusals() {}

    /**
     * Judges all refusals.
     *
     * @param seenNanos when each revision, or a later one, was first seen by a client
     * @param authors whose work each revision is, as far as answers tell
     * @return the leases that refusals say are gone
     */
    static List<LeaseLog.Gone> check(
            KvHistory history, List<Operation> operations, long[] seenNanos, Map<Long, Operation> authors) {
        List<LeaseLog.Gone> gone = new ArrayList<>();
        for (Operation operation : operations) {
            Status status = operation.status();
            if (operation.outcome() != Operation.Outcome.REFUSED || status == null) continue;
            boolean right = switch (status.message()) {
                case COMPACTED -> !revisions(operation.request()).isEmpty();
                case FUTURE -> mayLieAhead(operation, seenNanos);
                case NO_LEASE -> {
                    Set<Long> leases = leases(operation.request());
                    if (leases.size() == 1) {
                        gone.add(new LeaseLog.Gone(
                                leases.iterator().next(), operation.returnedNanos(), "a put was refused"));
                    }
                    yield !leases.isEmpty();
                }
                case NO_KEY -> mayLackKeys(history, operation, seenNanos, authors);
                case NO_USER -> true; // users were switched on while it was under way
                case OLD_RIGHTS -> true; // users or rights changed while it was under way
                case LEARNER -> true; // from a host that was one: the client has looked
                default -> false;
            };
            if (!right) throw new Violation(NAME, "there was no reason for it: " + operation);
        }
        return gone;
    }

    /** A put that keeps a value or a lease has none to keep at some moment of its call. */
    private static boolean mayLackKeys(
            KvHistory history, Operation operation, long[] seenNanos, Map<Long, Operation> authors) {
        long at = 1;
        while (at < history.revision() && seenNanos[(int) at + 1] < operation.calledNanos()) at++;
        for (; at <= history.revision(); at++) {
            Operation author = authors.get(at);
            // and so did all that follows
            if (author != null && author.calledNanos() > operation.returnedNanos()) return false;
            if (KvModel.judge(operation.request(), history, at).response() == null) return true;
        }
        return false;
    }

    /** A member that lags behind may not know a revision that others do, where it answers by itself. */
    private static boolean mayLieAhead(Operation operation, long[] seenNanos) {
        boolean alone = operation.request() instanceof HashKVRequest
                || (operation.request() instanceof RangeRequest range && range.getSerializable());
        for (long revision : revisions(operation.request())) {
            if (alone || revision >= seenNanos.length || seenNanos[(int) revision] >= operation.calledNanos()) {
                return true;
            }
        }
        return false;
    }

    /** The revisions that a request names. */
    static Set<Long> revisions(Message request) {
        Set<Long> revisions = new TreeSet<>();
        switch (request) {
            case RangeRequest range -> revisions.add(range.getRevision());
            case HashKVRequest hash -> revisions.add(hash.getRevision());
            case CompactionRequest compaction -> revisions.add(compaction.getRevision());
            case TxnRequest txn -> {
                for (RequestOp op : operations(txn)) {
                    if (op.hasRequestRange()) {
                        revisions.add(op.getRequestRange().getRevision());
                    } else if (op.hasRequestTxn()) {
                        revisions.addAll(revisions(op.getRequestTxn()));
                    }
                }
            }
            default -> {}
        }
        revisions.remove(0L);
        return revisions;
    }

    /** The leases that a request would have its keys hang on. */
    private static Set<Long> leases(Message request) {
        Set<Long> leases = new TreeSet<>();
        switch (request) {
            case PutRequest put -> leases.add(put.getLease());
            case TxnRequest txn -> {
                for (RequestOp op : operations(txn)) {
                    if (op.hasRequestPut()) {
                        leases.add(op.getRequestPut().getLease());
                    } else if (op.hasRequestTxn()) {
                        leases.addAll(leases(op.getRequestTxn()));
                    }
                }
            }
            default -> {}
        }
        leases.remove(0L);
        return leases;
    }

    private static List<RequestOp> operations(TxnRequest txn) {
        List<RequestOp> all = new ArrayList<>(txn.getSuccessList());
        all.addAll(txn.getFailureList());
        return all;
    }
}
