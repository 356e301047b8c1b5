package io.binnacle.etcd.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import io.binnacle.base.Threads;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives memory back after a burst (ADR 0005). G1 grows the heap by itself. It shrinks it only in a marking cycle, by
 * two ratios that can be set while it runs. This thread sets them, and starts a cycle if the heap is much too large.
 */
public final class HeapSizer {

    private static final Logger LOG = LoggerFactory.getLogger(HeapSizer.class);
    private static final String FREE_MIN = "MinHeapFreeRatio";
    private static final String FREE_MAX = "MaxHeapFreeRatio";

    private static final String IDLE_CYCLE_MILLIS = "G1PeriodicGCInterval";

    private static volatile LongSupplier indexBytes = () -> 0;

    private final HotSpotDiagnosticMXBean jvm = MemoryLimit.jvm();
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final List<MemoryPoolMXBean> kept = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool ->
                    pool.getName().equals("G1 Old Gen") || pool.getName().equals("G1 Survivor Space"))
            .toList();

    private HeapSizer() {}

    /** Starts the thread. It ends at once if the operator has chosen another collector, or set the ratios. */
    public static void start() {
        Threads.platform("heap", LOG::error).daemon().start(() -> {
            try {
                HeapSizer sizer = new HeapSizer();
                if (sizer.isInCharge()) sizer.run();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Tells the thread where to read the size of the member's key index. */
    public static void follow(LongSupplier bytes) {
        indexBytes = bytes;
    }

    private boolean isInCharge() {
        return !kept.isEmpty()
                && jvm.getVMOption("ExplicitGCInvokesConcurrent").getValue().equals("true")
                && jvm.getVMOption(FREE_MIN).getOrigin() == VMOption.Origin.DEFAULT
                && jvm.getVMOption(FREE_MAX).getOrigin() == VMOption.Origin.DEFAULT;
    }

    private void run() throws InterruptedException {
        long heapBytesMin = Long.parseLong(jvm.getVMOption("MinHeapSize").getValue());
        long idleCycleMillis = Long.parseLong(jvm.getVMOption(IDLE_CYCLE_MILLIS).getValue());
        // G1 applies the ratios to whole regions: one for new objects, and the unused half of two others.
        long partlyUsedBytes =
                2 * Long.parseLong(jvm.getVMOption("G1HeapRegionSize").getValue());
        HeapTarget target = new HeapTarget(MemoryLimit.ofProcess().heapBytes());
        long allocated = 0;
        while (true) {
            TimeUnit.SECONDS.sleep(1);
            long before = allocated;
            allocated = threads.getTotalThreadAllocatedBytes();
            target.allocated(allocated - before);
            target.indexed(indexBytes.getAsLong());
            long keptBytes = partlyUsedBytes
                    + kept.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
            jvm.setVMOption(FREE_MIN, "0"); // it must never exceed the maximum
            jvm.setVMOption(FREE_MAX, percent(target.freeBytes(keptBytes), keptBytes));
            jvm.setVMOption(FREE_MIN, percent(target.freeBytesMin(keptBytes), keptBytes));
            if (idleCycleMillis > 0) {
                long millis = Math.max(idleCycleMillis, TimeUnit.SECONDS.toMillis(target.idleSeconds()) / 2);
                jvm.setVMOption(IDLE_CYCLE_MILLIS, Long.toString(millis));
            }
            long heapBytes = Runtime.getRuntime().totalMemory();
            if (heapBytes > heapBytesMin && target.shrinks(keptBytes, heapBytes)) System.gc();
        }
    }

    private static String percent(long freeBytes, long keptBytes) {
        return Long.toString(100 * freeBytes / Math.max(1, keptBytes + freeBytes));
    }
}
