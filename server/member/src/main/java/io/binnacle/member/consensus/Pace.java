package io.binnacle.member.consensus;

import io.binnacle.base.command.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the clock into the core's ticks, and notes when this member was away for so long that it cannot know whether it
 * still leads. A part of the consensus agent; {@link #isSure} is for any thread.
 */
final class Pace {

    private static final Logger LOG = LoggerFactory.getLogger(Pace.class);
    /** Ticks that a leader may miss and still be sure of itself. */
    private static final int SURE_TICKS = 3;
    /** How long after the start other members may still turn up. */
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
    /** Whether this agent was away for so long that another member may lead by now. */
    private volatile boolean doubtful;
    /** Whether a quorum is being asked about that; ended by whichever agent brings the answer. */
    private volatile boolean asking;

    Pace(Clock clock, MemberSetup setup, long self) {
        this.hexId = Member.hex(self);
        this.clock = clock;
        this.tickNanos = setup.tickNanos();
        this.electionTicks = setup.electionTicks();
        this.startedNanos = clock.nanoTime();
        this.advance = setup.tickAdvance();
        this.nextNanos = startedNanos + tickNanos;
        this.tickedNanos = startedNanos;
    }

    /** When the next tick is due. */
    long nextNanos() {
        return nextNanos;
    }

    /** Whether this agent has not been away since a quorum last knew it as leader, if it leads. */
    boolean isSure() {
        return !doubtful && clock.nanoTime() - tickedNanos < SURE_TICKS * tickNanos;
    }

    /** The ticks that are due now. */
    int take(Peers peers) {
        long now = clock.nanoTime();
        if (now - nextNanos < 0) return 0;
        if (tickedNanos == startedNanos && peers.count() > 0) {
            LOG.atInfo()
                    .addKeyValue("election-ticks", electionTicks)
                    .log(advance ? "starting initial election tick advance" : "skipping initial election tick advance");
        }
        // A long pause does not count as many ticks: the others were not silent, this member was away.
        int ticks = (int) Math.min(1 + (now - nextNanos) / tickNanos, Math.max(1, electionTicks / 2));
        nextNanos += ticks * tickNanos;
        if (now - nextNanos >= 0) nextNanos = now + tickNanos;
        if (now - tickedNanos >= SURE_TICKS * tickNanos) doubtful = true;
        tickedNanos = now;
        return advance && shallAdvance(now, peers) ? ticks + Math.max(0, electionTicks - 2) : ticks;
    }

    /**
     * A member that is (re)started among others waits for their leader a little less than a whole election timeout,
     * once it hears from them.
     */
    private boolean shallAdvance(long now, Peers peers) {
        boolean late = now - startedNanos >= ADVANCE_NANOS;
        int active = late ? 0 : peers.active();
        boolean heard = active > 1;
        advance = !late && !heard;
        if (heard) {
            int ticks = Math.max(0, electionTicks - 2);
            LOG.atInfo()
                    .addKeyValue("local-member-id", hexId)
                    .addKeyValue("forward-ticks", ticks)
                    .addKeyValue("forward-duration", GoDuration.format(ticks * tickNanos))
                    .addKeyValue("election-ticks", electionTicks)
                    .addKeyValue("election-timeout", GoDuration.format(electionTicks * tickNanos))
                    .addKeyValue("active-remote-members", active)
                    .log("initialized peer connections; fast-forwarding election ticks");
        }
        return heard;
    }

    /** Asks a quorum, if there is doubt, whether this member still leads. */
    void clearDoubt(boolean leads, ReadBarriers reads) {
        if (!doubtful || asking) return;
        if (!leads) {
            doubtful = false; // whoever leads later has just been elected
            return;
        }
        asking = true;
        reads.add(
                new LinearizableRead() {
                    @Override
                    public void ready() {
                        doubtful = false;
                        asking = false;
                    }

                    @Override
                    public void refused(Refusal why) {
                        asking = false; // asked again with the next tick
                    }
                },
                clock.nanoTime() + electionTicks * tickNanos);
    }
}
