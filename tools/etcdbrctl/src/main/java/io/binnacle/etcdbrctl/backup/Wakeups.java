package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.LiveHash;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * How the threads of a backup wake each other.
 *
 * @param session there is a request, a new lease, room in the spool, or the session is over
 * @param retry a request cuts the pause after a failure short
 * @param bases a base may be due
 * @param verifier there is a new base
 * @param flushes those who wait for the current changes to be stored
 * @param hash a hash of the cluster for the next mark to record
 */
record Wakeups(
        Wakeup session,
        Wakeup retry,
        Wakeup bases,
        Wakeup verifier,
        StoreWaiters flushes,
        AtomicReference<@Nullable LiveHash> hash) {
    /** Wakes one thread, at once or when it next waits. Thread-safe. */
    static final class Wakeup {
        private final Scheduler scheduler;
        private boolean pending;

        Wakeup(Scheduler scheduler) {
            this.scheduler = scheduler;
        }

        synchronized void wake() {
            pending = true;
            notifyAll();
        }

        /** Returns false on timeout. */
        synchronized boolean await(long nanos) throws InterruptedException {
            boolean woken = scheduler.await(this, () -> pending, nanos);
            pending = false;
            return woken;
        }
    }

    static Wakeups create(Scheduler scheduler) {
        Wakeup session = new Wakeup(scheduler);
        Wakeup retry = new Wakeup(scheduler);
        StoreWaiters flushes = new StoreWaiters(scheduler, () -> {
            session.wake();
            retry.wake();
        });
        return new Wakeups(
                session, retry, new Wakeup(scheduler), new Wakeup(scheduler), flushes, new AtomicReference<>());
    }
}
