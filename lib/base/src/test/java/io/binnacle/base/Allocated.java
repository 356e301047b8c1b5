package io.binnacle.base;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures work by what it allocates, which other load on the machine does not change. */
public final class Allocated {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Allocated() {}

    /** What the calling thread has allocated since it began. */
    public static long bytes() {
        return THREADS.getCurrentThreadAllocatedBytes();
    }
}
