package io.binnacle.sim.check;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.LeaseFact;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that each rejection was justified at some moment during its call. Compacted revisions are checked by
 * {@link Compactions}; missing leases are passed on to {@link LeaseCheck}.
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
            if (operation.outcome() != Operation.Outcome.REFUSED || status == null) continue;
            boolean right = switch (status.message()) {
                case COMPACTED -> !compactable(operation).isEmpty();
                case FUTURE -> mayLieAhead(operation, seenNanos);
                case NO_LEASE -> {
                    Set<Long> leases = leases(operation.request());
                    if (leases.size() == 1) {
                        gone.add(new LeaseFact.Gone(
                                leases.iterator().next(), operation.returnedNanos(), "a put was refused"));
                    }
                    yield !leases.isEmpty();
                }
                case NO_KEY -> mayLackKeys(history, operation, seenNanos, authors);
                case NO_USER -> true; // auth was enabled while it was in flight
                case OLD_RIGHTS -> true; // users or permissions changed while it was in flight
                case LEARNER -> true; // the client verified that the host was a learner
                default -> false;
            };
            if (!right) throw new Violation(NAME, "rejected without cause: " + operation);
        }
        return gone;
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
        boolean alone = operation.request() instanceof HashKVRequest
                || (operation.request() instanceof RangeRequest range && range.getSerializable());
        for (long revision : revisions(operation.request())) {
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
