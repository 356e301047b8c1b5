package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.consensus.ApplyAccess;
import io.binnacle.rpc.Loop;
import java.util.concurrent.TimeUnit;

/** Waits until this member has applied every entry it knows to be committed. Times out on a lagging member. */
public final class ApplyWait {

    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Runnable then;
    private final Runnable late;
    private boolean over;

    private ApplyWait(Runnable then, Runnable late) {
        this.then = then;
        this.late = late;
    }

    /**
     * Runs {@code then} once caught up, or {@code late} after one second. Call on the event loop; both callbacks also
     * run there.
     */
    public static void await(ApplyAccess applying, Loop loop, Runnable then, Runnable late) {
        ApplyWait wait = new ApplyWait(then, late);
        if (applying.isCaughtUp()) {
            then.run();
            return;
        }
        Loop.Timer timer = loop.schedule(() -> wait.end(false), LIMIT_NANOS);
        Runnable caughtUp = () -> loop.execute(() -> {
            timer.cancel();
            wait.end(true);
        });
        // too backlogged to catch up in time
        if (!applying.whenCaughtUp(caughtUp)) {
            timer.cancel();
            late.run();
        }
    }

    private void end(boolean inTime) {
        if (over) return;
        over = true;
        (inTime ? then : late).run();
    }
}
