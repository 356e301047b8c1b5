package io.binnacle.member.serving.service;

import io.binnacle.api.kv.Op;
import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.mvcc.ColdValues;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.Outcome;
import io.binnacle.mvcc.RangeBody;
import io.binnacle.mvcc.Sort;
import io.binnacle.rpc.Call;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs reads that are long or wait for the disk off the event loops, for as long as their clients keep waiting. Those
 * that sort take turns there, within one share of the heap. Thread-safe.
 */
final class LongReads {

    private final Services services;
    private final Offload offload;
    private final int loopKeysMax;
    private final int sortBytesMax;
    private final Semaphore sortBytes;

    /** Reads of up to {@code loopKeysMax} keys run on the event loop. */
    LongReads(Services services, Offload offload, int loopKeysMax, long sortBytesMax) {
        this.services = services;
        this.offload = offload;
        this.loopKeysMax = loopKeysMax;
        this.sortBytesMax = (int) Math.min(sortBytesMax, Integer.MAX_VALUE);
        this.sortBytes = new Semaphore(this.sortBytesMax, /* fair= */ true);
    }

    /** Whether sorts of so many {@linkplain Sort#pairsHeld pairs} fit their share, having it to themselves. */
    boolean canSort(long pairs) {
        return pairs <= Sort.pairsMax(sortBytesMax);
    }

    /** Whether a read of about this many keys should run on its event loop, if {@link #loadsFirst} has seen it. */
    boolean onLoop(MvccView view, long keys) {
        return keys <= loopKeysMax
                && (keys <= ColdValues.KEYS_MAX || !view.backend().isCold());
    }

    /**
     * Brings the values that a request needs into memory, and then runs {@code then} on the call's event loop, even if
     * the client has left. Returns false, and does neither, if they are there already.
     */
    boolean loadsFirst(UnaryCall call, MvccView view, Op request, Runnable then) {
        if (!view.backend().isCold()) return false;
        ColdValues cold = new ColdValues(view, request);
        if (cold.isEmpty()) return false;
        read(call, view, () -> true, unused -> load(call, cold), loaded -> then.run());
        return true;
    }

    private boolean load(UnaryCall call, ColdValues cold) {
        try {
            return cold.load(call::wanted);
        } catch (RuntimeException failed) {
            new DamageReply(services, call).sendFor(failed);
            return false;
        }
    }

    /**
     * Runs a request that writes nothing, on the loop if it is short. It is refused if the pairs it sorts do not fit.
     *
     * @param keys about how many it visits
     */
    void answer(
            UnaryCall call,
            MvccView view,
            Op request,
            long keys,
            Function<BooleanSupplier, Outcome> read,
            Consumer<Outcome> then) {
        long pairsMax = Sort.pairsHeld(view, request);
        if (onLoop(view, Math.max(keys, pairsMax))) {
            then.accept(read.apply(() -> true));
            return;
        }
        Function<BooleanSupplier, Outcome> checked =
                wanted -> canSort(pairsMax) || canSort(Sort.pairsFound(view, request, wanted))
                        ? read.apply(wanted)
                        : new Outcome.Refused(KvRefusal.NO_SORT_MEMORY);
        answerElsewhere(call, view, pairsMax, checked, then);
    }

    /**
     * Like {@link #read}, and brings the values of a long response into memory before the loop sends them.
     *
     * @param sortedPairs what the read {@linkplain Sort#pairsHeld holds} while it sorts
     */
    void answerElsewhere(
            UnaryCall call,
            MvccView view,
            long sortedPairs,
            Function<BooleanSupplier, Outcome> read,
            Consumer<Outcome> then) {
        Function<BooleanSupplier, Outcome> preloading = wanted -> {
            Outcome outcome = sortedPairs == 0 ? read.apply(wanted) : inTurn(sortedPairs, () -> read.apply(wanted));
            if (view.backend().isCold()
                    && outcome instanceof Outcome.Done done
                    && done.body() instanceof RangeBody body) {
                body.preload(call::wanted);
            }
            return outcome;
        };
        read(call, view, call::wanted, preloading, then);
    }

    /** A sort holds its share only while it computes, so this waits for no client. */
    private Outcome inTurn(long sortedPairs, Supplier<Outcome> sort) {
        int bytes = (int) Math.min(Sort.bytes(sortedPairs), sortBytesMax);
        sortBytes.acquireUninterruptibly(bytes);
        try {
            return sort.get();
        } finally {
            sortBytes.release(bytes);
        }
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
            } catch (RuntimeException failed) {
                new DamageReply(services, call).sendFor(failed);
            } finally {
                view.release();
            }
        }));
    }
}
