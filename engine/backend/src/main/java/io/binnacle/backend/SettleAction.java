package io.binnacle.backend;

import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.List;

/** Callbacks that run when an outcome is settled. A callback added afterwards runs immediately. */
final class SettleAction {

    /** The maximum number of waiters on one outcome; exceeding it is a caller bug. */
    private static final int ACTIONS_MAX = 100_000;

    private final List<Runnable> actions = new ArrayList<>(1);
    private boolean settled;

    /** Registers an action, or runs it on this thread if the outcome is already known. */
    void add(Runnable next) {
        synchronized (this) {
            if (!settled) {
                Check.that(actions.size() < ACTIONS_MAX, "too many actions are waiting for one outcome");
                actions.add(next);
                return;
            }
        }
        next.run();
    }

    /** Signals that the outcome is known and visible to all threads. Idempotent. */
    void settle() {
        List<Runnable> due;
        synchronized (this) {
            if (settled) return;
            settled = true;
            due = List.copyOf(actions);
            actions.clear();
        }
        due.forEach(Runnable::run);
    }
}
