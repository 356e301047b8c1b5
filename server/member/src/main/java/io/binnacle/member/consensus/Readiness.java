package io.binnacle.member.consensus;

import io.binnacle.base.Check;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;

/** Whether a member has caught up since its start, and what holds it back until then. Thread-safe. */
public final class Readiness {

    private final CountDownLatch ready = new CountDownLatch(1);
    private final CountDownLatch readyOrWaiting = new CountDownLatch(1);
    private final LongSupplier durableIndex;
    private volatile long readyIndex = Long.MAX_VALUE;
    private volatile String waitsFor = "";

    Readiness(LongSupplier durableIndex) {
        this.durableIndex = durableIndex;
    }

    /** Records that the member has published itself through the log, at this index or before. */
    void reached(long index) {
        readyIndex = index;
        ready.countDown();
        readyOrWaiting.countDown();
    }

    boolean isReady() {
        return ready.getCount() == 0;
    }

    /**
     * Whether the log on disk has caught up too. Beside a slow disk that comes later, and whatever is stored because
     * the member has caught up must wait for it.
     */
    public boolean isDurable() {
        return durableIndex.getAsLong() >= readyIndex;
    }

    /** Waits until clients may be served. */
    public void await() throws InterruptedException {
        ready.await();
    }

    /** Waits until clients may be served or the member is held back, and returns whether it is held back. */
    public boolean awaitReadyOrWaiting() throws InterruptedException {
        readyOrWaiting.await();
        return !isReady();
    }

    /** What holds the member back, and what to do. Once there has been a reason, there is one until it is ready. */
    public String waitsFor() {
        return isReady() ? "" : waitsFor;
    }

    /** Gives the reason, which must not be empty. */
    public void waitsFor(String reason) {
        Check.that(!reason.isEmpty(), "a wait ends only when the member is ready");
        waitsFor = reason;
        readyOrWaiting.countDown();
    }
}
