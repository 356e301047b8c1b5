package io.binnacle.toolkit.cli;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;

/**
 * Keeps the heap close to the size of its live objects. The launcher allows a large heap, so that a restore does not
 * run out of memory on a large catalog. Left alone, the serial collector would fill all of it with garbage before its
 * first full collection.
 */
final class HeapGrowth {
    private static final long USUAL_BYTES = 88L << 20;
    private static final long WAIT_MILLIS_MAX = 1000;

    private HeapGrowth() {}

    /** Looks at the heap after each collection, until the thread is interrupted. */
    static void restrain() {
        long limit = USUAL_BYTES;
        try {
            while (true) {
                awaitCollection();
                if (usedBytes() <= limit) continue;
                System.gc();
                limit = Math.max(USUAL_BYTES, usedBytes() * 5 / 4);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static void awaitCollection() throws InterruptedException {
        ReferenceQueue<Object> collected = new ReferenceQueue<>();
        Reference<Object> garbage = new WeakReference<>(new Object(), collected);
        try {
            // A collection may promote the reference instead of clearing it.
            collected.remove(WAIT_MILLIS_MAX);
        } finally {
            Reference.reachabilityFence(garbage);
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
