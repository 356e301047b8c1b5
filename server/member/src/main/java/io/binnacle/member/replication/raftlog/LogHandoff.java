package io.binnacle.member.replication.raftlog;

import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides which thread runs the log writer. While syncs are fast the core thread does, since waking another costs
 * nearly as much as waiting. Once they are slow the writer moves to a thread of its own, and the core goes on.
 *
 * <p>Only the thread that has the writer gives it away, between two turns, by a volatile write. So no lock is needed.
 */
public final class LogHandoff {

    /** The writer leaves the core when the average sync takes this long, and returns at half of it. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int AVERAGE_OVER = 8;

    /** One very slow sync moves the writer, but only for the next ten or so. */
    private static final long SYNC_NANOS_MAX = 2 * AVERAGE_OVER * SLOW_NANOS;

    private final LogWriter writer;
    private final Clock clock;
    private final Waker core;
    private final Waker own;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean coreEnded;
    private volatile boolean ownEnded;

    private volatile boolean aside;

    // These belong to the thread that has the writer.
    private long averageNanos;
    private long beganNanos;
    private long syncsSeen;

    /** While a large entry is being applied, the core defers writes until this time. */
    private long restUntilNanos;

    /** Takes the wakers of the two threads. The writer begins on the core. */
    public LogHandoff(LogWriter writer, Clock clock, Waker core, Waker own) {
        this.writer = writer;
        this.clock = clock;
        this.core = core;
        this.own = own;
        this.restUntilNanos = clock.nanoTime();
    }

    public LogWriter writer() {
        return writer;
    }

    /** Whether the writer is on its own thread. Thread-safe. */
    public boolean isAside() {
        return aside;
    }

    /** The writer's two steps for the core thread, to run after consensus. */
    public List<Agent> onCore() {
        return List.of(new Write(false), new Report(false));
    }

    /** The writer's two steps for its own thread. */
    public List<Agent> onOwnThread() {
        return List.of(new Write(true), new Report(true));
    }

    /**
     * Takes the core's turn in the middle of applying a large entry. Callers are waiting for that entry, so the disk
     * gets at most half the time, unless consensus waits for it and could not even send heartbeats.
     */
    public void turnWithinEntry(boolean urgent) throws IOException {
        long began = clock.nanoTime();
        if (!urgent && began - restUntilNanos < 0) return;
        write(false);
        report(false);
        long ended = clock.nanoTime();
        restUntilNanos = ended + (ended - began);
    }

    private int write(boolean onOwn) throws IOException {
        if (aside != onOwn) {
            if (!onOwn && writer.hasWork()) own.wake();
            return 0;
        }
        if (!writer.hasBatches()) return 0;
        beganNanos = clock.nanoTime();
        return writer.write();
    }

    private int report(boolean onOwn) throws IOException {
        if (aside != onOwn) return 0;
        boolean slow = onOwn;
        if (writer.syncs() != syncsSeen) {
            syncsSeen = writer.syncs();
            long tookNanos = Math.min(clock.nanoTime() - beganNanos, SYNC_NANOS_MAX);
            averageNanos += (tookNanos - averageNanos) / AVERAGE_OVER;
            slow = averageNanos >= (onOwn ? SLOW_NANOS / 2 : SLOW_NANOS);
        }
        int work = writer.report();
        if (slow != onOwn) aside = slow;
        if (onOwn && work > 0) core.wake();
        return work;
    }

    /** The log is closed once no thread can take another turn with it. */
    private void ended(boolean onOwn) throws IOException {
        if (onOwn) {
            ownEnded = true;
        } else {
            coreEnded = true;
        }
        if (coreEnded && (ownEnded || !aside) && !closed.getAndSet(true)) writer.close();
    }

    private final class Write implements Agent {
        private final boolean onOwn;

        Write(boolean onOwn) {
            this.onOwn = onOwn;
        }

        @Override
        public String name() {
            return "log-writer";
        }

        @Override
        public int doWork() throws IOException {
            return write(onOwn);
        }

        @Override
        public void onClose() throws IOException {
            ended(onOwn);
        }
    }

    /** A step of its own, so that a simulated disk can take its time between the two. */
    private final class Report implements Agent {
        private final boolean onOwn;

        Report(boolean onOwn) {
            this.onOwn = onOwn;
        }

        @Override
        public String name() {
            return "log-reporter";
        }

        @Override
        public int doWork() throws IOException {
            return report(onOwn);
        }
    }
}
