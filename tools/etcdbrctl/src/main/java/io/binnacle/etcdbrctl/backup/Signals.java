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
record Signals(
        Signal session,
        Signal retry,
        Signal bases,
        Signal verifier,
        Requests flushes,
        AtomicReference<@Nullable LiveHash> hash) {
    static Signals create(Scheduler scheduler) {
        Signal session = new Signal(scheduler);
        Signal retry = new Signal(scheduler);
        Requests flushes = new Requests(scheduler, () -> {
            session.ring();
            retry.ring();
        });
        return new Signals(
                session, retry, new Signal(scheduler), new Signal(scheduler), flushes, new AtomicReference<>());
    }
}
