package io.binnacle.member.serving.service;

import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.mvcc.WriteAnswer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps members consistent when a write transaction also reads at an explicit revision. Before 3.7, etcd skips such
 * reads on members where no client awaits the response. If the revision is compacted or in the future, the member that
 * received the request rejects the whole transaction while those members apply it, and their data diverges. Reads in
 * nested transactions are not skipped. So while older members may be present, each such read is repeated in a nested
 * transaction at the end of the entry, hidden from the client.
 */
final class TxnGuard {

    private static final SemVer ALIKE_FROM = new SemVer(3, 7, 0);

    private TxnGuard() {}

    /** Whether the transaction needs a guard at this cluster version. */
    static boolean isNeeded(@Nullable SemVer clusterVersion, Txn request) {
        boolean alike = clusterVersion != null && !clusterVersion.isBelow(ALIKE_FROM);
        return !alike
                && !(guard(request.success()).isEmpty()
                        && guard(request.failure()).isEmpty());
    }

    /** The encoded request with its guards. */
    static Bytes guarded(Bytes message, Txn request) {
        Bytes guards = new Txn(List.of(), guard(request.success()), guard(request.failure())).encoded();
        return ProtoReader.merged(message, guards); // which appends to its repeated fields
    }

    private static List<Op> guard(List<Op> branch) {
        List<Op> reads = branch.stream()
                .filter(op -> op instanceof Range range && range.revision() != 0)
                .map(op -> look((Range) op))
                .toList();
        return reads.isEmpty() ? List.of() : List.of(new Txn(List.of(), reads, List.of()));
    }

    /** The cheapest read that fails for the same revision. */
    private static Op look(Range range) {
        return new Range(range.key(), Bytes.EMPTY, 0, range.revision(), 0, 0, false, false, true, 0, 0, 0, 0);
    }

    /** Strips the guard's result from the outcome before it is sent to the client. */
    static Outcome unguarded(Outcome outcome, Txn request) {
        WriteAnswer answer = outcome instanceof Outcome.Done done ? done.answer() : null; // a guard always reads
        if (answer != null
                && !guard(answer.succeeded() ? request.success() : request.failure())
                        .isEmpty()) {
            answer.dropLastResponse();
        }
        return outcome;
    }
}
