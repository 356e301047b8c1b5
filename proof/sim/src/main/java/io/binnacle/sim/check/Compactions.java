package io.binnacle.sim.check;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that reads of old revisions are rejected if and only if those revisions are compacted. */
final class Compactions {

    private static final String NAME = "compaction";

    private Compactions() {}

    static void check(List<Operation> operations) {
        List<Operation> compactions = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation.request() instanceof CompactionRequest) compactions.add(operation);
        }
        for (Operation operation : operations) {
            if (isCompacted(operation.status())) {
                if (!askedFor(compactions, operation)) {
                    throw new Violation(NAME, "no client requested a compaction up to that revision: " + operation);
                }
            } else if (operation.outcome() == Operation.Outcome.DONE && !KvModel.isSerializable(operation.request())) {
                for (Message part : KvModel.parts(operation.request(), operation.response())) {
                    if (!(part instanceof RangeRequest range) || range.getRevision() <= 0) continue;
                    long compacted = compactedBefore(compactions, operation.calledNanos());
                    if (range.getRevision() < compacted) {
                        throw new Violation(NAME, "revision " + compacted + " was compacted before " + operation);
                    }
                }
            }
        }
    }

    private static boolean isCompacted(@Nullable Status status) {
        return status != null
                && status.code() == Code.OUT_OF_RANGE
                && status.message().contains("compacted");
    }

    /** The highest compaction revision acknowledged before the given time. */
    private static long compactedBefore(List<Operation> compactions, long nanos) {
        long highest = 0;
        for (Operation compaction : compactions) {
            if (compaction.outcome() != Operation.Outcome.DONE || compaction.returnedNanos() >= nanos) continue;
            highest = Math.max(highest, ((CompactionRequest) compaction.request()).getRevision());
        }
        return highest;
    }

    /**
     * Whether another compaction request justifies the rejection. A compaction's own revision can still be read, but
     * not compacted again.
     */
    private static boolean askedFor(List<Operation> compactions, Operation refused) {
        boolean again = refused.request() instanceof CompactionRequest;
        for (Operation compaction : compactions) {
            if (compaction == refused
                    || (compaction.outcome() == Operation.Outcome.REFUSED && !isCompacted(compaction.status()))
                    || compaction.calledNanos() >= refused.returnedNanos()) continue;
            long compacted = ((CompactionRequest) compaction.request()).getRevision();
            for (long revision : Refusals.compactable(refused)) {
                if (revision < compacted || (again && revision == compacted)) return true;
            }
        }
        return false;
    }
}
