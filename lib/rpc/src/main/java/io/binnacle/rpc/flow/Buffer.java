package io.binnacle.rpc.flow;

import io.binnacle.base.Check;
import io.binnacle.rpc.Loop;
import org.jspecify.annotations.Nullable;

/**
 * Counts the heap of one direction of one call: against its permit once it has one, and as overdraft until then. Owned
 * by the call's loop.
 */
abstract sealed class Buffer permits RequestBuffer, ResponseBuffer {

    final Buffers.Account account;
    private final Budget.Share share;
    private Budget.@Nullable Permit permit; // made when it is first needed
    /** What the permit has, apart from a grant that is on its way. */
    private long permittedBytes;

    private long unaskedBytes;
    /** Tells the owner that its wait has ended without a grant. Null unless it waits. */
    private @Nullable Runnable waiter;
    /** Counts the cancellations, so that a grant that was on its way is void. */
    private int epoch;

    Buffer(Buffers.Account account, Budget.Share share) {
        this.account = account;
        this.share = share;
    }

    /** Sets the bytes that are granted and not yet used, and calls {@link #count}. */
    abstract void credit(long bytes);

    /** Whether it has asked for a permit, and not heard of it yet. */
    final boolean waits() {
        return waiter != null;
    }

    /** Asks for credit. If it returns false, {@code then} runs on the loop after the grant or {@link #cancel}. */
    final boolean acquire(long bytes, Loop loop, Runnable then) {
        Check.that(waiter == null, "a buffer waits for one permit at a time");
        if (permit == null) permit = share.permit();
        int asked = epoch;
        Runnable granted = () -> {
            if (asked != epoch) return;
            waiter = null;
            take(bytes);
            then.run();
        };
        if (!permit.acquire(bytes, () -> loop.execute(granted))) {
            waiter = () -> loop.execute(then);
            return false;
        }
        take(bytes);
        return true;
    }

    private void take(long bytes) {
        permittedBytes += bytes;
        credit(bytes);
    }

    /** Sets all that the buffer counts with. A permit ends when it is empty. */
    final void count(long bytes) {
        Check.that(bytes >= 0, "a buffer holds less than nothing");
        long permitted = permittedBytes > 0 ? bytes : 0;
        if (bytes - permitted != unaskedBytes) account.unasked(bytes - permitted - unaskedBytes);
        unaskedBytes = bytes - permitted;
        long more = permitted - permittedBytes;
        permittedBytes = permitted;
        if (more != 0) Check.present(permit).add(more);
    }

    /** Ends a wait, and gives back the credit. Call when the call has ended. */
    public final void cancel() {
        Runnable cancelled = waiter;
        waiter = null;
        epoch++;
        if (cancelled != null) Check.present(permit).withdraw(permittedBytes);
        credit(0);
        if (cancelled != null) cancelled.run();
    }
}
