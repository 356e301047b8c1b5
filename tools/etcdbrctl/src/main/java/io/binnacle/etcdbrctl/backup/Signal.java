package io.binnacle.etcdbrctl.backup;

import io.binnacle.etcdbrctl.schedule.Scheduler;

/** Wakes one thread, at once or when it next waits. Any thread may ring. */
final class Signal {
    private final Scheduler scheduler;
    private boolean rung;

    Signal(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    synchronized void ring() {
        rung = true;
        notifyAll();
    }

    /** Returns false on timeout. */
    synchronized boolean await(long nanos) throws InterruptedException {
        boolean woken = scheduler.await(this, () -> rung, nanos);
        rung = false;
        return woken;
    }
}
