package io.binnacle.member.serving.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class WriteWindowTest {
    private static final long MICRO = 1_000;

    /** The sizes of the batches in a minute of flood, where a batch takes the given time. */
    private static IntSummaryStatistics batches(IntToLongFunction nanosOf) {
        WriteWindow window = new WriteWindow(0);
        IntSummaryStatistics sizes = new IntSummaryStatistics();
        for (long now = 0; now < 60_000_000 * MICRO; ) {
            int size = 0;
            for (; window.hasRoom(); size++) window.began(0);
            long took = nanosOf.applyAsLong(size);
            now += took;
            for (int at = 0; at < size; at++) window.ended(0, took, true, now);
            sizes.accept(size);
        }
        return sizes;
    }

    @Test
    void onAFastDiskTheWindowStaysNarrowHoweverLongTheFloodLasts() {
        assertThat(batches(size -> 300 * MICRO + size * 50L * MICRO).getMax()).isLessThan(250);
    }

    @Test
    void onASlowDiskItOpensWide() {
        assertThat(batches(size -> 10_000 * MICRO + size * 10L * MICRO).getAverage())
                .isGreaterThan(700);
    }

    /** A batch holds the writes of all loops, so one loop's wide window is the others' latency. */
    @Test
    void loopsThatBeginAtDifferentTimesDoNotWidenEachOthersWindows() {
        List<WriteWindow> windows = new ArrayList<>();
        int widest = 0;
        for (long now = 0; now < 60_000_000 * MICRO; ) {
            if (windows.size() < 8 && now >= 1_200_000 * MICRO * windows.size()) windows.add(new WriteWindow(now));
            List<WriteWindow> batch = new ArrayList<>();
            for (WriteWindow window : windows) {
                for (int size = 0; size < 10_000 && window.hasRoom(); size++) {
                    window.began(0);
                    batch.add(window);
                }
            }
            long took = 300 * MICRO + batch.size() * 10L * MICRO;
            now += took;
            for (WriteWindow window : batch) window.ended(0, took, true, now);
            if (now > 11_000_000 * MICRO) widest = Math.max(widest, batch.size());
        }
        assertThat(widest).isLessThan(8 * 250);
    }
}
