package io.binnacle.console.source;

import java.util.concurrent.CancellationException;

/** How far some work has come. The worker writes it, and any thread may read or cancel it. */
public final class ProgressMeter {
    /** One reading of the meter. The total is 0 if it is unknown. */
    public record Progress(String what, long done, long total) {}

    private final String what;
    private volatile long done;
    private volatile long total;
    private volatile boolean cancelled;

    ProgressMeter(String what) {
        this.what = what;
    }

    /** Records progress, and throws if the work is cancelled. An interrupt would close files that others share. */
    void set(long newDone, long newTotal) {
        if (cancelled) throw new CancellationException(what);
        done = newDone;
        total = newTotal;
    }

    void cancel() {
        cancelled = true;
    }

    Progress read() {
        return new Progress(what, done, total);
    }
}
