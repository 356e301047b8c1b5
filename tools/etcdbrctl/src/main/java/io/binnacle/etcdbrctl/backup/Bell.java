package io.binnacle.etcdbrctl.backup;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Wakes one thread, at once or when it next waits. Any thread may ring. */
final class Bell {
    private final BlockingQueue<Boolean> rung = new ArrayBlockingQueue<>(1);

    void ring() {
        var _ = rung.offer(true);
    }

    /** Returns false on timeout. */
    boolean await(long nanos) throws InterruptedException {
        return rung.poll(nanos, TimeUnit.NANOSECONDS) != null;
    }
}
