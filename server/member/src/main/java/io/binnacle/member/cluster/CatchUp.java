package io.binnacle.member.cluster;

import io.binnacle.member.consensus.LocalMember;
import io.binnacle.rpc.Loop;
import java.util.concurrent.TimeUnit;

/**
 * The wait until this member has applied all that it knows to be committed, which a lagging one does not do in time.
 */
public final class CatchUp {

    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Runnable then;
    private final Runnable late;
    private boolean over;

    private CatchUp(Runnable then, Runnable late) {
        this.then = then;
        this.late = late;
    }

    /**
     * Goes on with {@code then} when that is so, or with {@code late} after a second; to be called on the loop, as are
     * both.
     */
    public static void await(LocalMember member, Loop loop, Runnable then, Runnable late) {
        CatchUp wait = new CatchUp(then, late);
        if (member.isCaughtUp()) {
            then.run();
            return;
        }
        Loop.Timer timer = loop.schedule(() -> wait.end(false), LIMIT_NANOS);
        Runnable caughtUp = () -> loop.execute(() -> {
            timer.cancel();
            wait.end(true);
        });
        // too much waits there for it to be in time
        if (!member.whenApplied(member.consensus().committed(), caughtUp)) {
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
