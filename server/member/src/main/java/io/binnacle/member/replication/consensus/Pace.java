package io.binnacle.member.replication.consensus;

import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts clock time into Raft ticks and detects stalls so long that this member may have lost leadership. Part of the
 * consensus agent; {@link #isSure} is thread-safe.
 */
final class Pace {

    private static final Logger LOG = LoggerFactory.getLogger(Pace.class);
    /** Number of missed ticks at which a leader must reconfirm its leadership. */
    private static final int SURE_TICKS = 3;
    /** How long after startup to wait for peers to connect. */
    private static final long ADVANCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Clock clock;
    private final long tickNanos;
    private final int electionTicks;
    private final long startedNanos;
    private final String hexId;
    /** Whether the first election timeout may still be shortened. */
    private boolean advance;

    private long nextNanos;
    private volatile long tickedNanos;
    /** Whether this agent stalled long enough that another member may have become leader. */
    private volatile boolean doubtful;
    /** Whether a quorum check is in flight. Cleared by whichever agent delivers the result. */
    private volatile boolean asking;

    Pace(Clock clock, MemberSetup.Timing timing, long self) {
        this.hexId = Member.hex(self);
        this.clock = clock;
        this.tickNanos = timing.tickNanos();
        this.electionTicks = timing.electionTicks();
        this.startedNanos = clock.nanoTime();
        this.advance = timing.tickAdvance();
        this.nextNanos = startedNanos + tickNanos;
        this.tickedNanos = startedNanos;
    }

    long nextNanos() {
        return nextNanos;
    }

    /** On a leader, whether this agent has run without a stall since a quorum last confirmed its leadership. */
    boolean isSure() {
        return !doubtful && clock.nanoTime() - tickedNanos < SURE_TICKS * tickNanos;
    }

    /** Returns the number of ticks due. */
    int take(Peers peers, boolean metLeader) {
        long now = clock.nanoTime();
        if (now - nextNanos < 0) return 0;
        if (tickedNanos == startedNanos && peers.count() > 0) {
            LOG.atInfo()
                    .addKeyValue("election-ticks", electionTicks)
                    .log(advance ? "starting initial election tick advance" : "skipping initial election tick advance");
        }
        // Cap the ticks after a long pause: it was this member that stalled, not its peers that went silent.
        int ticks = (int) Math.min(1 + (now - nextNanos) / tickNanos, Math.max(1, electionTicks / 2));
        nextNanos += ticks * tickNanos;
        if (now - nextNanos >= 0) nextNanos = now + tickNanos;
        if (now - tickedNanos >= SURE_TICKS * tickNanos) doubtful = true;
        tickedNanos = now;
        return advance ? ticks + skippedTicks(now, peers, metLeader) : ticks;
    }

    /**
     * Once a starting member hears from its peers, it waits less than a full election timeout for their leader. One
     * that has already met a leader skips no ticks, or it would give that leader up after a short pause.
     */
    private int skippedTicks(long now, Peers peers, boolean metLeader) {
        boolean late = now - startedNanos >= ADVANCE_NANOS;
        int active = late ? 0 : peers.active();
        boolean heard = active > 1;
        advance = !late && !heard;
        if (!heard) return 0;
        int ticks = metLeader ? 0 : Math.max(0, electionTicks - 2);
        LOG.atInfo()
                .addKeyValue("local-member-id", hexId)
                .addKeyValue("forward-ticks", ticks)
                .addKeyValue("forward-duration", GoDuration.format(ticks * tickNanos))
                .addKeyValue("election-ticks", electionTicks)
                .addKeyValue("election-timeout", GoDuration.format(electionTicks * tickNanos))
                .addKeyValue("active-remote-members", active)
                .log("initialized peer connections; fast-forwarding election ticks");
        return ticks;
    }

    /** Confirms leadership with a quorum if it is in doubt. */
    void clearDoubt(boolean leads, ReadBarriers reads) {
        if (!doubtful || asking) return;
        if (!leads) {
            doubtful = false; // any later leadership comes from a fresh election
            return;
        }
        asking = true;
        Runnable confirmed = () -> {
            doubtful = false;
            asking = false;
        };
        // A refused read is retried on the next tick.
        var read = new LinearizableRead.Callbacks(/* readsState= */ true, confirmed, why -> asking = false);
        reads.add(read, clock.nanoTime() + electionTicks * tickNanos);
    }
}
