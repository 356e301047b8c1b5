package io.binnacle.console.source;

import io.binnacle.base.json.JsonObject;
import java.util.concurrent.CancellationException;

/** How far some work has come. The worker writes it, and any thread may read or cancel it. */
final class Progress {
    private final String what;
    private volatile long done;
    private volatile long total;
    private volatile boolean cancelled;

    Progress(String what) {
        this.what = what;
    }

    String what() {
        return what;
    }

    /** Ends cancelled work with an exception. An interrupt would close the files that it shares with others. */
    void set(long newDone, long newTotal) {
        if (cancelled) throw new CancellationException(what);
        done = newDone;
        total = newTotal;
    }

    void cancel() {
        cancelled = true;
    }

    JsonObject json() {
        return new JsonObject().put("what", what).put("done", done).put("total", total);
    }
}
