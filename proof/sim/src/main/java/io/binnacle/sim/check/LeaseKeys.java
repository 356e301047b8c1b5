package io.binnacle.sim.check;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.sim.client.LeaseFact;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the effect of leases on keys: the end of a lease deletes all its keys, and no key is put with a lease that the
 * lease log shows was already gone. Also checks the keys that members report for a lease.
 */
final class LeaseKeys {

    private static final String NAME = "lease";

    /** When each lease was first known to be gone. */
    private final Map<Long, LeaseFact.Gone> gone = new HashMap<>();

    private final List<LeaseFact.Reused> reused = new ArrayList<>();

    LeaseKeys(List<LeaseFact> log) {
        for (LeaseFact fact : log) {
            if (fact instanceof LeaseFact.Reused again) reused.add(again);
            if (!(fact instanceof LeaseFact.Gone one)) continue;
            gone.merge(one.lease(), one, (first, other) -> other.nanos() < first.nanos() ? other : first);
        }
    }

    /** The name of the lease that had an id when a revision was made. */
    long named(long id, long revision) {
        for (LeaseFact.Reused again : reused.reversed()) {
            if (again.id() == id && again.revision() < revision) return again.lease();
        }
        return id;
    }

    /** Checks puts, reads and, if everyone had time to catch up, the final state. */
    static void check(
            KvHistory history,
            List<Operation> operations,
            KvCheck.Findings findings,
            List<LeaseFact> log,
            boolean whole) {
        LeaseKeys keys = new LeaseKeys(log);
        Map<Long, Long> endedAt = new HashMap<>();
        findings.leaseEnds().forEach(end -> endedAt.put(keys.named(end.lease(), end.revision()), end.revision()));
        checkRevocations(log, endedAt);
        for (long revision = 2; revision <= history.revision(); revision++) {
            Operation author = findings.authors().get(revision);
            for (Event event : history.changes(revision)) {
                if (event.getType() != Event.EventType.PUT) continue;
                Long end = endedAt.get(keys.named(event.getKv().getLease(), revision));
                if (end != null && end < revision) wrong(event.getKv(), "which ended at revision " + end, author);
                if (author != null) keys.judge(event.getKv(), author.calledNanos(), author);
            }
        }
        for (Operation operation : operations) {
            if (!(operation.response() instanceof RangeResponse found)) continue;
            RangeRequest request = (RangeRequest) operation.request();
            if (request.getSerializable() || request.getRevision() != 0) continue;
            for (KeyValue pair : found.getKvsList()) keys.judge(pair, operation.calledNanos(), operation);
        }
        if (whole) {
            for (KeyValue pair : history.look(history.revision()).values()) keys.judge(pair, Long.MAX_VALUE, null);
        }
    }

    /** A revocation that deleted keys must name the revision that did so. */
    private static void checkRevocations(List<LeaseFact> log, Map<Long, Long> endedAt) {
        for (LeaseFact fact : log) {
            Long end = endedAt.get(fact.lease());
            if (end != null && fact instanceof LeaseFact.Revoked revoked && revoked.revision() != end) {
                throw new Violation(NAME, "the lease's keys were deleted at revision " + end + ": " + revoked);
            }
        }
    }

    /**
     * Checks that the keys reported for a lease include no duplicates and no key it never had. Members may report an
     * older state, or one from partway through an entry.
     */
    static void checkTold(KvHistory history, List<LeaseTimeToLiveResponse> answers) {
        for (LeaseTimeToLiveResponse answer : answers) {
            Set<ByteString> seen = new HashSet<>();
            for (ByteString key : answer.getKeysList()) {
                if (!seen.add(key)) {
                    throw new Violation(NAME, "a key of lease " + answer.getID() + " was listed twice: " + key);
                }
                if (!history.hadLease(KvHistory.name(key), answer.getID())) {
                    throw new Violation(NAME, "lease " + answer.getID() + " never had key " + key);
                }
            }
        }
    }

    private void judge(KeyValue pair, long nanos, @Nullable Operation operation) {
        LeaseFact.Gone end = gone.get(named(pair.getLease(), pair.getModRevision()));
        if (end != null && end.nanos() < nanos) wrong(pair, "which was gone: " + end, operation);
    }

    private static void wrong(KeyValue pair, String why, @Nullable Operation operation) {
        throw new Violation(
                NAME,
                "key " + pair.getKey().toStringUtf8() + " of revision " + pair.getModRevision()
                        + " is attached to lease " + pair.getLease() + ", " + why
                        + (operation == null ? "" : "; " + operation));
    }
}
