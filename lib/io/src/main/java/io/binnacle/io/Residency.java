package io.binnacle.io;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Tells which pages of a mapped file are in memory. It asks the kernel about 32 pages at a time, and believes a yes for
 * up to four seconds, so reads of a cached file make almost no system calls. Thread-safe.
 */
final class Residency {
    private static final long PERIOD_BITS = 0xffff_ffff_0000_0000L;
    private static final long COLD_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final boolean ASKS = mayAsk(System.getenv(), CallFilter.STATUS);

    private final NativeMappings mappings;
    private final int pageShift = Integer.numberOfTrailingZeros(NativeMappings.PAGE_BYTES);

    /** One word for 32 pages: the upper half of the clock when the kernel was asked, then a bit for each page. */
    private volatile AtomicLongArray words = new AtomicLongArray(0);

    private volatile long coldUntilNanos = System.nanoTime();

    Residency(NativeMappings mappings) {
        this.mappings = mappings;
    }

    /** Whether to call {@code mincore}, which is in none of systemd's groups of system calls. */
    static boolean mayAsk(Map<String, String> variables, Path status) {
        return !"off".equals(variables.get("BINNACLE_MINCORE")) && !CallFilter.mayKill(variables, status);
    }

    /** Makes room for a file of this length. Called by one thread at a time. */
    void cover(long bytes) {
        int needed = wordOf(bytes >>> pageShift) + 1;
        if (needed > words.length()) words = new AtomicLongArray(needed + needed / 2);
    }

    boolean has(long offset, long length) {
        if (!ASKS) return true;
        AtomicLongArray known = words;
        long now = System.nanoTime();
        for (long page = offset >>> pageShift; page << pageShift < offset + length; page++) {
            long bit = 1L << (page % Integer.SIZE);
            if ((known.get(wordOf(page)) & (PERIOD_BITS | bit)) == ((now & PERIOD_BITS) | bit)) continue;
            long resident = Integer.toUnsignedLong(mappings.resident((page & -Integer.SIZE) << pageShift));
            known.set(wordOf(page), (now & PERIOD_BITS) | resident);
            if ((resident & bit) == 0) {
                coldUntilNanos = now + COLD_NANOS;
                return false;
            }
        }
        return true;
    }

    void forget(long offset, long length) {
        AtomicLongArray known = words;
        int last = wordOf((offset + length) >>> pageShift);
        for (int word = wordOf(offset >>> pageShift); word <= last; word++) known.set(word, 0);
    }

    /** Whether a page was missing in the last ten minutes. */
    boolean isCold() {
        return System.nanoTime() - coldUntilNanos < 0;
    }

    private static int wordOf(long page) {
        return (int) (page / Integer.SIZE);
    }
}
