package io.binnacle.member.replication.consensus;

import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member shortly after it applies its own removal or a peer rejects it as removed. The delay lets it propagate
 * the removal, or apply it if it is still in flight, and respond to the caller that requested it.
 */
public final class SelfRemoval implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(SelfRemoval.class);
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long self;
    private final Clock clock;
    private final Runnable listener;
    private final Supplier<MessageFilter.Policy> policy;
    private boolean reported;
    private final AtomicLong refusedBy = new AtomicLong();
    private volatile boolean removed;
    private volatile long endNanos;

    public SelfRemoval(long self, Clock clock, Runnable listener, Supplier<MessageFilter.Policy> policy) {
        this.policy = policy;
        this.self = self;
        this.clock = clock;
        this.listener = listener;
    }

    /**
     * Records that a peer rejected this member as removed. May be called from any thread, which must then wake the
     * agent.
     */
    public void refused(long by) {
        refusedBy.set(by);
    }

    /** Called by the apply agent when the membership changes. */
    public void poll(Membership.State members) {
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
        if (refusedBy.get() != 0 && !removed && policy.get().believesRemoval(refusedBy.getAndSet(0))) begin();
        if (reported || !removed || clock.nanoTime() - endNanos < 0) return 0;
        reported = true;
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
        return removed && !reported ? endNanos : Long.MAX_VALUE;
    }
}
