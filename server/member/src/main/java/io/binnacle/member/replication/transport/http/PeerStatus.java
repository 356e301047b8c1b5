package io.binnacle.member.replication.transport.http;

import io.binnacle.io.Clock;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether a member is reachable, and since when. Thread-safe. */
final class PeerStatus {

    private static final Logger LOG = LoggerFactory.getLogger(PeerStatus.class);

    private final long id;
    private final Clock clock;
    private final PeerEvents events;
    private volatile long activeSince = Transport.INACTIVE;

    PeerStatus(long id, Clock clock, PeerEvents events) {
        this.id = id;
        this.clock = clock;
        this.events = events;
    }

    long activeSince() {
        return activeSince;
    }

    boolean active() {
        return activeSince != Transport.INACTIVE;
    }

    /** Marks the peer active after a successful send or receive. */
    void activate() {
        if (active()) return;
        synchronized (this) {
            if (active()) return;
            LOG.atInfo().addKeyValue("peer-id", Member.hex(id)).log("peer became active");
            activeSince = clock.nanoTime();
            events.active(id, true);
        }
    }

    /** Marks the peer inactive and logs {@code failed to ACTION MEMBER on SOURCE (WHY)}. */
    synchronized void deactivate(String source, String action, String why) {
        String error = "failed to " + action + " " + Member.hex(id) + " on " + source + " (" + why + ")";
        (active() ? LOG.atWarn() : LOG.atDebug())
                .addKeyValue("peer-id", Member.hex(id))
                .addKeyValue("error", error)
                .log(active() ? "peer became inactive (message send to peer failed)" : "peer deactivated again");
        if (!active()) return;
        activeSince = Transport.INACTIVE;
        events.active(id, false);
    }
}
