package io.binnacle.member.safety.standby;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.Txn;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.RequestCheck;
import java.util.ArrayList;
import java.util.List;

/**
 * Notices requests that the voters took and this member would refuse after a take-over. etcd does not report its
 * limits, so the log is the only evidence of them.
 */
public final class RequestLimits {
    /** An operation takes at least its tag and its length, so a shorter transaction need not be decoded. */
    private static final int OPERATION_BYTES_MIN = 2;

    private final int requestBytesMax;
    private final int txnOpsMax;
    private volatile boolean tooLarge;
    private volatile boolean tooManyOps;

    public RequestLimits(int requestBytesMax, int txnOpsMax) {
        this.requestBytesMax = requestBytesMax;
        this.txnOpsMax = txnOpsMax;
    }

    /** Runs on the apply agent, which has decoded the request before. */
    public void judge(RaftRequest request) {
        int bytes = request.request().length();
        if (bytes > requestBytesMax) tooLarge = true;
        if (tooManyOps || request.kind() != RaftRequest.Kind.TXN || bytes / OPERATION_BYTES_MIN <= txnOpsMax) return;
        tooManyOps = RequestCheck.txn(Txn.decode(request.request()), txnOpsMax) == KvRefusal.TOO_MANY_OPS;
    }

    /** The flags that have proved too low since the start. Thread-safe. */
    List<String> exceeded() {
        List<String> flags = new ArrayList<>();
        if (tooLarge) flags.add("--max-request-bytes");
        if (tooManyOps) flags.add("--max-txn-ops");
        return flags;
    }
}
