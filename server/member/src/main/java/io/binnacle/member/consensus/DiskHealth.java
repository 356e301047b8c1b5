package io.binnacle.member.consensus;

import java.util.concurrent.TimeUnit;

/** Whether a member's disk answers. Written by its watchdog; any thread may read it. */
public final class DiskHealth {

    /** A disk has stalled after this many election timeouts, and no sooner than with the default timeout. */
    private static final int STALLED_ELECTIONS = 3;

    /** It is given up after this many times as long. */
    private static final int DEAD_FACTOR = 10;

    private final long stalledNanos;
    private volatile long waitedNanos;
    private volatile boolean sheds;

    DiskHealth(MemberSetup.Timing timing) {
        this.stalledNanos = STALLED_ELECTIONS * Math.max(TimeUnit.SECONDS.toNanos(1), timing.electionNanos());
    }

    /**
     * Records the age of the oldest unfinished write or sync.
     *
     * @param dispensable whether the other voters are a quorum. If not, none could serve this member's clients either
     */
    public void waited(long nanos, boolean dispensable) {
        waitedNanos = nanos;
        sheds = isStalled() && dispensable;
    }

    /** The age of the oldest unfinished write or sync. */
    public long waitedNanos() {
        return waitedNanos;
    }

    /** Whether the disk has stalled. */
    public boolean isStalled() {
        return waitedNanos >= stalledNanos;
    }

    /** Whether it has stalled for so long that the member should be restarted, perhaps elsewhere. */
    public boolean isDead() {
        return waitedNanos >= DEAD_FACTOR * stalledNanos;
    }

    /** Whether clients are sent to other members. */
    public boolean sheds() {
        return sheds;
    }
}
