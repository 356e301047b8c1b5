package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.Item;
import io.binnacle.base.text.GoDuration;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Callers who wait for something to be stored. Each draws a ticket, and work serves all tickets that were drawn before
 * it began. Thread-safe.
 */
final class StoreWaiters {
    private final Scheduler scheduler;
    private final Runnable wake;
    private long drawn;
    private long served;
    private long refused;
    private String refusal = "";
    private @Nullable Item newest;
    private long objects;

    StoreWaiters(Scheduler scheduler, Runnable wake) {
        this.scheduler = scheduler;
        this.wake = wake;
    }

    /** Draws a ticket and waits. Returns the newest object that was stored meanwhile, or null. */
    synchronized @Nullable Item await(Duration most) throws IOException, InterruptedException {
        long ticket = ++drawn;
        long objectsBefore = objects;
        wake.run();
        if (!scheduler.await(this, () -> Math.max(served, refused) >= ticket, most.toNanos())) {
            throw new IOException("not stored within " + GoDuration.format(most.toNanos()));
        }
        if (served < ticket) throw new IOException(refusal);
        return objects == objectsBefore ? null : newest;
    }

    /** The newest ticket if it is still open, or else 0. */
    synchronized long open() {
        return drawn > Math.max(served, refused) ? drawn : 0;
    }

    synchronized void stored(Item object) {
        newest = object;
        objects++;
    }

    /** Serves this ticket and all earlier ones. */
    synchronized void serve(long ticket) {
        served = Math.max(served, ticket);
        notifyAll();
    }

    /** Refuses this ticket and all earlier ones; {@link Long#MAX_VALUE} also refuses those to come. */
    synchronized void refuse(long ticket, String why) {
        if (ticket <= refused) return;
        refused = ticket;
        refusal = why;
        notifyAll();
    }
}
