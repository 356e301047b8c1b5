package io.binnacle.prove.process;

import java.util.SplittableRandom;

/** The machine that our server believes it has. The JVM sizes everything by it, but nothing enforces the limit. */
public record Hardware(int processors, int memoryMiB) {

    private static final int PROCESSORS_MAX = 192;
    private static final int ARENAS_PER_PROCESSOR = 8; // as glibc allows
    private static final int MEMORY_MIB_MIN = 128;
    private static final int MEMORY_DOUBLINGS_MAX = 6;

    /** From 1 to 192 processors and from 128 MiB to 8 GiB. Each doubling of either is as likely as the next. */
    public static Hardware drawn(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int processors = (int) Math.pow(PROCESSORS_MAX + 1, random.nextDouble());
        return new Hardware(processors, MEMORY_MIB_MIN << random.nextInt(MEMORY_DOUBLINGS_MAX + 1));
    }

    /** Our server on this machine. */
    public ServerCommand runs(ServerCommand server) {
        return onProcessors(processors, server.withJvmOptions("-XX:MaxRAM=" + memoryMiB + "m"));
    }

    /** Our server on so many processors. It finds its memory limit by itself. */
    public static ServerCommand onProcessors(int processors, ServerCommand server) {
        return server.withJvmOptions("-XX:ActiveProcessorCount=" + processors)
                .under("env", "MALLOC_ARENA_MAX=" + ARENAS_PER_PROCESSOR * processors);
    }

    @Override
    public String toString() {
        return processors + (processors == 1 ? " processor and " : " processors and ") + memoryMiB + " MiB";
    }
}
