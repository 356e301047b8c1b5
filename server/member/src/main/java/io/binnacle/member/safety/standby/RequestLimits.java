package io.binnacle.member.safety.standby;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.Txn;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.EntryObserver;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.RequestCheck;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Notices requests that the voters took and this member would refuse after a take-over. etcd does not report its
 * limits, so the log is the only evidence of them.
 */
public final class RequestLimits implements EntryObserver {
    private final int requestBytesMax;
    private final int txnOpsMax;
    private volatile boolean tooLarge;
    private volatile boolean tooManyOps;

    public RequestLimits(int requestBytesMax, int txnOpsMax) {
        this.requestBytesMax = requestBytesMax;
        this.txnOpsMax = txnOpsMax;
    }

    @Override
    public void decoded(Txn txn) {
        if (!tooManyOps && RequestCheck.txn(txn, txnOpsMax) == KvRefusal.TOO_MANY_OPS) tooManyOps = true;
    }

    @Override
    public void applied(RaftRequest request, Outcome outcome, @Nullable Completion caller) {
        if (request.request().length() > requestBytesMax) tooLarge = true;
    }

    /** The flags that have proved too low since the start. Thread-safe. */
    List<String> exceeded() {
        List<String> flags = new ArrayList<>();
        if (tooLarge) flags.add("--max-request-bytes");
        if (tooManyOps) flags.add("--max-txn-ops");
        return flags;
    }
}
