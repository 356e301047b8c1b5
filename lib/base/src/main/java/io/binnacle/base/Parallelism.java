package io.binnacle.base;

/**
 * How many of the machine's processors a server sizes its threads by. Each busy thread holds buffers, and a container
 * with a small memory limit often sees all the processors of a large node. So the heap caps the number.
 *
 * @param processors at least one
 */
public record Parallelism(int processors) {

    /** The heap that pays for one event loop and two threads of offloaded work. It is that of a limit of 128 MiB. */
    private static final long PAIR_HEAP_BYTES = 64L << 20;
    /** One thread orders all writes, and the limit on direct memory does not grow with the heap. */
    private static final int PAIRS_MAX = 16;

    /** For this JVM's processors and heap. */
    public static final Parallelism PROCESS = of(Runtime.getRuntime().availableProcessors(), HeapShares.PROCESS);

    public Parallelism {
        Check.that(processors >= 1, "at least one processor is required");
    }

    public static Parallelism of(int available, HeapShares heap) {
        return new Parallelism(Math.min(available, 2 * Math.clamp(heap.heapBytes() / PAIR_HEAP_BYTES, 1, PAIRS_MAX)));
    }

    /** For event loops, and for work that must leave processors to them. At least one. */
    public int half() {
        return Math.max(1, processors / 2);
    }

    /**
     * Sizes the pools that the JDK and Netty would size by all processors, unless the operator has done so. Only a
     * program's {@code main} calls it, before the first virtual thread and before Netty is loaded.
     */
    public void limitLibraries() {
        String count = Integer.toString(processors);
        System.getProperties().putIfAbsent("jdk.virtualThreadScheduler.parallelism", count);
        System.getProperties().putIfAbsent("jdk.readPollers", Integer.toString(Integer.highestOneBit(processors)));
        System.getProperties().putIfAbsent("io.netty.availableProcessors", count);
    }
}
