package io.binnacle.member.service;

import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.mvcc.MvccView;
import io.binnacle.rpc.Call;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs expensive reads off the event loops, for as long as their clients keep waiting.
 *
 * @param offload runs the reads
 * @param loopKeysMax reads of up to this many keys run on the event loop
 */
record LongReads(Offload offload, int loopKeysMax) {

    /** Whether a read of about this many keys should run on its event loop. */
    boolean onLoop(long keys) {
        return keys <= loopKeysMax;
    }

    /**
     * Reads from a view that the caller holds.
     *
     * @param wanted whether the client is still waiting; must be thread-safe
     * @param read performs the read on another thread, polling its argument every few milliseconds and aborting if it
     *     returns false
     * @param then receives the result on the call's event loop, unless the client left before the read started
     */
    <T> void read(
            Call call, MvccView view, BooleanSupplier wanted, Function<BooleanSupplier, T> read, Consumer<T> then) {
        Check.that(view.acquire(), "read from a released view");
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
