package io.binnacle.member.replication.consensus;

import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when a stalled leader sends a heartbeat more than two intervals after the previous one. Part of the consensus
 * agent.
 */
final class HeartbeatWatch {

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatWatch.class);

    private final Clock clock;
    private final long intervalNanos;
    private final MemberCounts counts;
    private final Map<Long, Long> sentNanos = new HashMap<>();

    HeartbeatWatch(Clock clock, long intervalNanos, MemberCounts counts) {
        this.clock = clock;
        this.intervalNanos = intervalNanos;
        this.counts = counts;
    }

    void sent(long to) {
        long now = clock.nanoTime();
        Long before = sentNanos.put(to, now);
        if (before == null) return;
        long exceeded = now - before - 2 * intervalNanos;
        if (exceeded <= 0) return;
        counts.lateHeartbeats.increment();
        LOG.atWarn()
                .addKeyValue("to", Member.hex(to))
                .addKeyValue("heartbeat-interval", GoDuration.format(intervalNanos))
                .addKeyValue("expected-duration", GoDuration.format(2 * intervalNanos))
                .addKeyValue("exceeded-duration", GoDuration.format(exceeded))
                .log("leader failed to send out heartbeat on time; took too long, leader is overloaded likely from"
                        + " slow disk");
    }

    /** Discards the recorded send times after a leadership change. */
    void forget() {
        sentNanos.clear();
    }
}
