package io.binnacle.member.service;

import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.mvcc.MvccView;
import io.binnacle.rpc.Call;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Works answers out beside the event loops where that takes long, for as long as their clients wait.
 *
 * @param offload runs them
 * @param loopKeysMax answers of so many keys are worked out on event loops
 */
record LongReads(Offload offload, int loopKeysMax) {

    /** An event loop needs about a millisecond for an answer of this many keys; others wait meanwhile. */
    static final int LOOP_KEYS_MAX = 10_000;

    /** Whether an answer of about this many keys is worked out on its event loop. */
    boolean onLoop(long keys) {
        return keys <= loopKeysMax;
    }

    /**
     * Reads a view, which the caller holds.
     *
     * @param wanted whether the client still waits; for any thread
     * @param read does it, on another thread; it is given what to ask every few milliseconds, and stops anywhere on a
     *     no
     * @param then gets what was read, on the call's loop, unless nobody waited from the start
     */
    <T> void read(
            Call call, MvccView view, BooleanSupplier wanted, Function<BooleanSupplier, T> read, Consumer<T> then) {
        Check.that(view.acquire(), "a read of a view that nobody holds");
        offload.run(call.loop().elsewhere(() -> {
            try {
                if (!wanted.getAsBoolean()) return;
                T answer = read.apply(() -> {
                    Offload.pause();
                    return wanted.getAsBoolean();
                });
                call.loop().execute(() -> then.accept(answer));
            } finally {
                view.release();
            }
        }));
    }
}
