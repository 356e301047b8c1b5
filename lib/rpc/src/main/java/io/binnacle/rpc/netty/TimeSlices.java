package io.binnacle.rpc.netty;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * The short pieces of work that one connection brings to its loop at once, such as the reads that one barrier releases.
 * They run in order, in slices between which the loop serves its other connections. Owned by the connection's loop.
 */
final class TimeSlices {
    /** Fewer pieces are no burst, and run without a look at the clock. */
    private static final int COUNT_MIN = 16;
    /** Long enough for a thousand gets to share a flush. A member that has just started manages about ten. */
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Each piece that waits keeps a stream open. With many more, a member of 256 MiB would refuse new streams. */
    private static final int LATER_MAX = 256;

    private final NettyLoop loop;
    private final ArrayDeque<Runnable> later = new ArrayDeque<>(0);
    /** Stops at {@link #COUNT_MIN}, and then the next slice is scheduled. */
    private int count;

    private long sliceNanos;

    TimeSlices(NettyLoop loop) {
        this.loop = loop;
    }

    /** Runs the work, usually at once. It must not throw. */
    void add(Runnable work) {
        if (count < COUNT_MIN) {
            if (++count == COUNT_MIN) {
                sliceNanos = loop.nanoTime();
                loop.afterSockets(this::nextSlice);
            }
            work.run();
        } else if (later.isEmpty() && hasTime()) {
            work.run();
        } else {
            later.add(work);
            if (later.size() > LATER_MAX) later.remove().run();
        }
    }

    private boolean hasTime() {
        return loop.nanoTime() - sliceNanos < SLICE_NANOS;
    }

    private void nextSlice() {
        sliceNanos = loop.nanoTime();
        while (!later.isEmpty() && hasTime()) later.remove().run();
        if (later.isEmpty()) {
            count = 0;
        } else {
            loop.afterSockets(this::nextSlice);
        }
    }
}
