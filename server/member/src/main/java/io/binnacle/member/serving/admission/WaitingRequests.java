package io.binnacle.member.serving.admission;

import io.binnacle.base.Allowance;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;

/**
 * Bounds the large requests that wait for a read barrier or for their token's entry, which takes seconds on a member
 * without a leader. The transport stops counting one whose client gives up, but the wait still holds it. Thread-safe.
 */
public final class WaitingRequests {

    /** Ordinary reads are smaller, and are never refused here. */
    private static final int SMALL_BYTES = 32 << 10;

    private final Allowance bytes;

    public WaitingRequests(long bytesMax) {
        this.bytes = new Allowance(bytesMax);
    }

    /** Counts a call's request until {@link #end}, or rejects the call. Any one request fits. */
    public boolean begin(Call call) {
        int counted = countedBytes(call);
        if (counted == 0) return true;
        if (!bytes.hasRoom()) {
            call.finish(RefusalStatus.of(Refusal.TOO_MANY_REQUESTS));
            return false;
        }
        bytes.take(counted);
        return true;
    }

    /** Call when the wait is over, which may be after the call has ended. */
    public void end(Call call) {
        int counted = countedBytes(call);
        if (counted > 0) bytes.give(counted);
    }

    private static int countedBytes(Call call) {
        int length = call instanceof HeldCall held ? held.requestMessage().length() : 0;
        return length > SMALL_BYTES ? length : 0;
    }
}
