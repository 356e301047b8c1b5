package io.binnacle.console.source;

import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;

/** How far some work has come. The worker writes it, and any thread may read or cancel it. */
public final class ProgressMeter {
    /** One reading of the meter. The total is 0 if it is unknown. */
    public record Progress(String what, long done, long total) {}

    private final String what;
    private final AtomicBoolean cancelled;
    private volatile long done;
    private volatile long total;

    ProgressMeter(String what) {
        this(what, new AtomicBoolean());
    }

    private ProgressMeter(String what, AtomicBoolean cancelled) {
        this.what = what;
        this.cancelled = cancelled;
    }

    /** A meter for one step of the work, which is cancelled with it. */
    ProgressMeter part() {
        return new ProgressMeter(what, cancelled);
    }

    /** Records progress, and throws if the work is cancelled. An interrupt would close files that others share. */
    void set(long newDone, long newTotal) {
        if (cancelled.get()) throw new CancellationException(what);
        done = newDone;
        total = newTotal;
    }

    void cancel() {
        cancelled.set(true);
    }

    Progress read() {
        return new Progress(what, done, total);
    }
}
