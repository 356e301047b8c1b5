package io.binnacle.member.replication.cluster;

import io.binnacle.member.state.commands.Lease;
import io.binnacle.rpc.Loop;

/**
 * Waits until an expired lease is revoked or another member becomes responsible for it. The wait has a timeout because
 * that may never happen, for example while a corrupted database blocks all writes. Runs on the given event loop.
 */
final class RevocationWait {

    private final Runnable late;
    private Runnable withdrawal = () -> {};
    private boolean over;

    private RevocationWait(Runnable late) {
        this.late = late;
    }

    /** Runs {@code then} when the wait ends, or {@code late} on timeout. */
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
