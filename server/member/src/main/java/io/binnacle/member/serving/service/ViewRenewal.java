package io.binnacle.member.serving.service;

import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.RangeBody;
import io.binnacle.rpc.Call;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Manages a large response while the client reads it. Once a second the response moves to the latest view, so that it
 * does not stop the database from reusing space freed since. If its revision has been compacted it keeps its old view,
 * but only for a limited time. Runs on the call's event loop.
 */
final class ViewRenewal {

    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<Published> hold;
    private final Call call;
    private final RangeBody body;
    private long keepsSinceNanos;

    private ViewRenewal(Supplier<Published> hold, Call call, RangeBody body) {
        this.hold = hold;
        this.call = call;
        this.body = body;
        this.keepsSinceNanos = call.loop().nanoTime();
    }

    /** Starts managing a response that was passed to the transport. */
    static void attend(Supplier<Published> hold, Call call, RangeBody body) {
        new ViewRenewal(hold, call, body).later();
    }

    /** The timer ends with the body, or it would keep the request in memory after its permit has been given back. */
    private void later() {
        if (!body.closed()) body.onClose(call.loop().schedule(this::step, STEP_NANOS)::cancel);
    }

    private void step() {
        long now = call.loop().nanoTime();
        if (goesOnFromNewest()) keepsSinceNanos = now;
        // a client that resumes reading gets an error
        if (now - keepsSinceNanos > MvccView.KEPT_NANOS_MAX) body.close();
        later();
    }

    private boolean goesOnFromNewest() {
        Published newest = hold.get();
        try {
            return body.moveTo(newest.kv());
        } finally {
            newest.kv().release();
        }
    }
}
