package io.binnacle.base.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The file descriptors of this process. */
public final class Descriptors {

    private Descriptors() {}

    /** How many more can be opened now; {@link Integer#MAX_VALUE} if the system has no limit or does not tell. */
    public static long spare() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            long limit = unix.getMaxFileDescriptorCount();
            if (limit > 0) return Math.clamp(limit - unix.getOpenFileDescriptorCount(), 0, Integer.MAX_VALUE);
        }
        return Integer.MAX_VALUE;
    }
}
