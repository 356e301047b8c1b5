package io.binnacle.member.replication.applyloop;

import io.binnacle.base.Threads;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets consensus go on while an entry waits for a value that is not in memory. */
final class DiskWait {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWait.class);
    private static final Duration TURN_PERIOD = Duration.ofMillis(1);

    private DiskWait() {}

    /**
     * Runs {@code read} on another thread, and {@code turn} again and again until that has ended. A failed read is only
     * logged: the caller meets the same failure when it takes the value.
     */
    static void await(Runnable read, Runnable turn) {
        // Not virtual, since other work can keep all carriers busy.
        Thread reader = Threads.platform("cold-read", LOG::error).daemon().start(read);
        try {
            do {
                turn.run();
            } while (!reader.join(TURN_PERIOD));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt(); // the caller then waits for the disk itself
        }
    }
}
