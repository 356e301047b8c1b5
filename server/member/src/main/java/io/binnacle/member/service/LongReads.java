package io.binnacle.member.service;

import io.binnacle.api.kv.Op;
import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.mvcc.ColdValues;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.Outcome;
import io.binnacle.mvcc.RangeBody;
import io.binnacle.rpc.Call;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs reads that are long or wait for the disk off the event loops, for as long as their clients keep waiting.
 *
 * @param offload runs the reads
 * @param loopKeysMax reads of up to this many keys run on the event loop
 */
record LongReads(Offload offload, int loopKeysMax) {

    /** Whether a read of about this many keys, whichever they are, should run on its event loop. */
    boolean onLoop(MvccView view, long keys) {
        return keys <= loopKeysMax && !view.backend().isCold();
    }

    /** The same for a known request, which stays on the loop in a cold store too if its values are in memory. */
    boolean onLoop(MvccView view, long keys, Op read) {
        return onLoop(view, keys)
                || (keys <= Math.min(loopKeysMax, ColdValues.KEYS_MAX) && new ColdValues(view, read).isEmpty());
    }

    /** Like {@link #read}, and brings the values of a long response into memory before the loop sends them. */
    void answer(UnaryCall call, MvccView view, Function<BooleanSupplier, Outcome> read, Consumer<Outcome> then) {
        Function<BooleanSupplier, Outcome> preloading = read.andThen(outcome -> {
            if (view.backend().isCold()
                    && outcome instanceof Outcome.Done done
                    && done.body() instanceof RangeBody body) {
                body.preload(call::wanted);
            }
            return outcome;
        });
        read(call, view, call::wanted, preloading, then);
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
