package io.binnacle.member.cluster;

import io.binnacle.member.apply.Lease;
import io.binnacle.rpc.Loop;

/**
 * The wait until a lease that has expired is revoked, or until another member decides about it. That may take for ever,
 * as while a damaged database forbids all writes, so it has a limit. On the loop given.
 */
final class RevocationWait {

    private final Runnable late;
    private Runnable withdrawal = () -> {};
    private boolean over;

    private RevocationWait(Runnable late) {
        this.late = late;
    }

    /** Goes on with {@code then}, or with {@code late} when the limit has passed. */
    static void await(Lease lease, Loop loop, long limitNanos, Runnable then, Runnable late) {
        RevocationWait wait = new RevocationWait(late);
        Loop.Timer timer = loop.schedule(wait::giveUp, limitNanos);
        wait.withdrawal = lease.whenEnded(() -> loop.execute(() -> {
            if (wait.over) return;
            wait.over = true;
            timer.cancel();
            then.run();
        }));
    }

    private void giveUp() {
        if (over) return;
        over = true;
        withdrawal.run();
        late.run();
    }
}
