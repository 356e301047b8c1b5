package io.binnacle.member.cluster;

import java.util.concurrent.atomic.AtomicInteger;

/** Continues once this number of answers has arrived, on the thread of the last one. Safe for all threads. */
final class Gathering {

    private final AtomicInteger missing;
    private final Runnable then;

    /** Waits for {@code answers}; for none there is nothing to wait for, and it goes on at once. */
    Gathering(int answers, Runnable then) {
        this.missing = new AtomicInteger(answers);
        this.then = then;
        if (answers == 0) then.run();
    }

    /** Another one. */
    void arrived() {
        if (missing.decrementAndGet() == 0) then.run();
    }
}
