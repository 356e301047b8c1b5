package io.binnacle.member.service;

import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.Published;
import io.binnacle.mvcc.RangeBody;
import io.binnacle.rpc.Call;
import java.util.concurrent.TimeUnit;

/**
 * A long answer while its client takes it. Once a second it goes on from the newest state, so that it does not keep the
 * database from using again what was deleted since. If what it reads is compacted meanwhile it keeps its state, as it
 * keeps the memory of what it has sorted, but not for ever. On the call's loop.
 */
final class LongAnswer {

    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** How long a client may keep what others could use. */
    static final long KEPT_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    private final LocalMember member;
    private final Call call;
    private final RangeBody body;
    private long keepsSinceNanos;

    private LongAnswer(LocalMember member, Call call, RangeBody body) {
        this.member = member;
        this.call = call;
        this.body = body;
        this.keepsSinceNanos = call.loop().nanoTime();
    }

    /** Looks after an answer that was handed to the transport. */
    static void attend(LocalMember member, Call call, RangeBody body) {
        new LongAnswer(member, call, body).later();
    }

    private void later() {
        if (!body.closed()) call.loop().schedule(this::step, STEP_NANOS);
    }

    private void step() {
        if (body.closed()) return;
        long now = call.loop().nanoTime();
        if (goesOnFromNewest()) keepsSinceNanos = now;
        if (now - keepsSinceNanos > KEPT_NANOS_MAX) body.close(); // who comes back after that is told
        later();
    }

    private boolean goesOnFromNewest() {
        Published newest = member.hold();
        try {
            return body.moveTo(newest.kv());
        } finally {
            newest.kv().release();
        }
    }
}
