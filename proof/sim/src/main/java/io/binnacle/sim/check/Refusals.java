package io.binnacle.sim.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Endings;
import io.binnacle.sim.client.KeySpan;
import io.binnacle.sim.client.LeaseFact;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that each rejection was justified at some moment during its call. Compacted revisions are checked by
 * {@link Compactions}; missing leases are passed on to {@link LeaseCheck}.
 */
final class Refusals {

    private static final String NAME = "refusal";
    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
    private static final String FUTURE = "etcdserver: mvcc: required revision is a future revision";
    private static final String NO_KEY = "etcdserver: key not found";
    private static final String DENIED = "etcdserver: permission denied";
    private static final String BAD_TOKEN = "etcdserver: invalid auth token";
    private static final String STREAM_SORT = "RangeStream does not support custom sort orders";
    private static final String STREAM_FILTER = "RangeStream does not support revision filters";
    private static final ByteString OPEN_END = ByteString.copyFromUtf8("\0");
    private static final int OPS_MAX = 128;

    private Refusals() {}

    /**
     * Checks all rejections.
     *
     * @param seenNanos for each revision, when a client first saw it or a later one
     * @param authors the operation that produced each revision, where responses show it
     * @return the leases that rejections reported as gone
     */
    static List<LeaseFact.Gone> check(
            KvHistory history, List<Operation> operations, long[] seenNanos, Map<Long, Operation> authors) {
        List<LeaseFact.Gone> gone = new ArrayList<>();
        for (Operation operation : operations) {
            Status status = operation.status();
            Set<String> flaws = flaws(operation.request());
            if (operation.outcome() == Operation.Outcome.DONE && !flaws.isEmpty()) {
                throw new Violation(NAME, "accepted in spite of " + flaws + ": " + operation);
            }
            if (operation.outcome() != Operation.Outcome.REFUSED || status == null || flaws.contains(status.message()))
                continue;
            boolean right = switch (status.message()) {
                case COMPACTED -> !compactable(operation).isEmpty();
                case FUTURE -> mayLieAhead(operation, seenNanos);
                case Endings.NO_LEASE -> {
                    Set<Long> leases = leases(operation.request());
                    if (leases.size() == 1) {
                        gone.add(new LeaseFact.Gone(
                                leases.iterator().next(), operation.returnedNanos(), "a put was refused"));
                    }
                    yield !leases.isEmpty();
                }
                case NO_KEY -> mayLackKeys(history, operation, seenNanos, authors);
                case Endings.NO_USER -> true; // auth was enabled while it was in flight
                case Endings.OLD_RIGHTS -> true; // users or permissions changed while it was in flight
                case DENIED, Endings.UNKNOWN_USER, BAD_TOKEN ->
                    true; // only guests get these, and RightsCheck judges them
                case STREAM_SORT ->
                    operation.request() instanceof RangeRequest range
                            && range.getSortOrderValue() > 0
                            && (range.getSortOrderValue() > 1 || range.getSortTargetValue() > 0);
                case STREAM_FILTER -> operation.request() instanceof RangeRequest range && KvModel.isFiltered(range);
                case Endings.OF_LEARNERS -> true; // the client verified that the host was a learner
                default -> false;
            };
            if (!right) throw new Violation(NAME, "rejected without cause: " + operation);
        }
        return gone;
    }

    /** The reasons for which no state accepts a request. */
    private static Set<String> flaws(Message request) {
        Set<Refusal> flaws = EnumSet.noneOf(Refusal.class);
        for (Message part : KvModel.parts(request)) {
            if ((part instanceof RangeRequest range && range.getKey().isEmpty())
                    || (part instanceof DeleteRangeRequest delete
                            && delete.getKey().isEmpty())) flaws.add(Refusal.EMPTY_KEY);
            if (!(part instanceof PutRequest put)) continue;
            if (put.getKey().isEmpty()) flaws.add(Refusal.EMPTY_KEY);
            if (put.getIgnoreValue() && !put.getValue().isEmpty()) flaws.add(Refusal.VALUE_PROVIDED);
            if (put.getIgnoreLease() && put.getLease() != 0) flaws.add(Refusal.LEASE_PROVIDED);
        }
        KvModel.txns(request).forEach(txn -> {
            if (txn.getCompareList().stream().anyMatch(each -> each.getKey().isEmpty())) flaws.add(Refusal.EMPTY_KEY);
            if (KvModel.ops(txn).anyMatch(RequestOp.getDefaultInstance()::equals)) flaws.add(Refusal.KEY_NOT_FOUND);
            if (txn.getSuccessCount() > OPS_MAX) flaws.add(Refusal.TOO_MANY_OPERATIONS);
            if (repeats(txn.getSuccessList()) || repeats(txn.getFailureList())) flaws.add(Refusal.DUPLICATE_KEY);
        });
        return flaws.stream().map(Refusal::text).collect(Collectors.toSet());
    }

    /** Whether a put meets another change. etcd takes the deletions, then nested transactions, then the puts. */
    private static boolean repeats(List<RequestOp> ops) {
        List<Message> before = new ArrayList<>();
        ops.stream().filter(RequestOp::hasRequestDeleteRange).forEach(op -> before.add(op.getRequestDeleteRange()));
        Stream<Message> nested = ops.stream().filter(RequestOp::hasRequestTxn).map(RequestOp::getRequestTxn);
        Stream<Message> puts = ops.stream().filter(RequestOp::hasRequestPut).map(RequestOp::getRequestPut);
        for (List<Message> parts :
                Stream.concat(nested, puts).map(KvModel::parts).toList()) {
            for (Message part : parts) {
                if (part instanceof PutRequest put && before.stream().anyMatch(other -> changes(other, put.getKey())))
                    return true;
            }
            before.addAll(parts);
        }
        return false;
    }

    /** Here etcd takes the end of an open range literally, so that it holds no key. */
    private static boolean changes(Message request, ByteString key) {
        if (!(request instanceof DeleteRangeRequest delete))
            return request instanceof PutRequest put && put.getKey().equals(key);
        KeySpan range = KeySpan.of(delete.getKey(), delete.getRangeEnd());
        return !delete.getRangeEnd().equals(OPEN_END) && range.holds(KvHistory.name(key));
    }

    /**
     * Whether a put that keeps the existing value or lease could have found its key missing at some moment during the
     * call.
     */
    private static boolean mayLackKeys(
            KvHistory history, Operation operation, long[] seenNanos, Map<Long, Operation> authors) {
        long at = 1;
        while (at < history.revision() && seenNanos[(int) at + 1] < operation.calledNanos()) at++;
        for (; at <= history.revision(); at++) {
            Operation author = authors.get(at);
            // all later revisions are also too late
            if (author != null && author.calledNanos() > operation.returnedNanos()) return false;
            if (KvModel.judge(operation.request(), history, at).response() == null) return true;
        }
        return false;
    }

    /** A lagging member that responds locally may not yet have a revision that others have. */
    private static boolean mayLieAhead(Operation operation, long[] seenNanos) {
        boolean alone = operation.request() instanceof HashKVRequest || KvModel.isSerializable(operation.request());
        for (long revision : revisions(operation.request())) {
            if (revision < 0) continue;
            if (alone || revision >= seenNanos.length || seenNanos[(int) revision] >= operation.calledNanos()) {
                return true;
            }
        }
        return false;
    }

    /** The revisions whose compaction fails an operation. As in etcd, that includes the one at which a stream began. */
    static Set<Long> compactable(Operation operation) {
        return operation.streamedFrom() > 0 ? Set.of(operation.streamedFrom()) : revisions(operation.request());
    }

    /** The revisions that a request refers to. */
    private static Set<Long> revisions(Message request) {
        Set<Long> revisions = new TreeSet<>();
        for (Message part : KvModel.parts(request)) {
            if (part instanceof RangeRequest range) revisions.add(range.getRevision());
            if (part instanceof HashKVRequest hash) revisions.add(hash.getRevision());
            if (part instanceof CompactionRequest compaction) revisions.add(compaction.getRevision());
        }
        revisions.remove(0L);
        return revisions;
    }

    /** The leases that a request would attach keys to. */
    private static Set<Long> leases(Message request) {
        Set<Long> leases = new TreeSet<>();
        for (Message part : KvModel.parts(request)) {
            if (part instanceof PutRequest put && put.getLease() != 0) leases.add(put.getLease());
        }
        return leases;
    }
}
