package io.binnacle.member.replication.cluster;

import java.util.concurrent.atomic.AtomicInteger;

/** Runs a callback after a given number of responses, on the thread that delivers the last one. Thread-safe. */
public final class Countdown {

    private final AtomicInteger missing;
    private final Runnable then;

    /** Expects {@code answers} responses. If that is zero, the callback runs immediately. */
    public Countdown(int answers, Runnable then) {
        this.missing = new AtomicInteger(answers);
        this.then = then;
        if (answers == 0) then.run();
    }

    public void arrived() {
        if (missing.decrementAndGet() == 0) then.run();
    }
}
