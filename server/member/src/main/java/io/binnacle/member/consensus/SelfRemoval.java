package io.binnacle.member.consensus;

import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a member that was removed from its cluster, a while after it has applied its own removal or another member has
 * refused it as removed. So it can still pass its removal on, or apply it if word of it is on its way, and answer
 * whoever asked for it.
 */
final class SelfRemoval implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(SelfRemoval.class);
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long self;
    private final Clock clock;
    private Runnable listener = () -> {};
    private boolean told;
    private volatile boolean refused;
    private volatile boolean removed;
    private volatile long endNanos;

    SelfRemoval(long self, Clock clock) {
        this.self = self;
        this.clock = clock;
    }

    /** Sets who ends the member. */
    void listener(Runnable ends) {
        this.listener = ends;
    }

    /** Another member refuses this one as removed. Any thread that wakes the agent. */
    void refused() {
        refused = true;
    }

    /** The membership has changed. Apply agent. */
    void look(Membership.State members) {
        if (!removed && members.removed().contains(self)) begin();
    }

    private void begin() {
        endNanos = clock.nanoTime() + GRACE_NANOS;
        removed = true;
    }

    @Override
    public String name() {
        return "self-removal";
    }

    @Override
    public int doWork() {
        if (refused && !removed) begin();
        if (told || !removed || clock.nanoTime() - endNanos < 0) return 0;
        told = true;
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(self))
                .addKeyValue("error", "the member has been permanently removed from the cluster")
                .log("server error");
        LOG.atWarn().log("data-dir used by this member must be removed");
        listener.run();
        return 1;
    }

    @Override
    public long nextDeadlineNanos() {
        return removed && !told ? endNanos : Long.MAX_VALUE;
    }
}
