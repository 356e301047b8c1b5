package io.binnacle.member.peer;

import io.binnacle.base.Check;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.TransportInbox;
import io.binnacle.raft.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of a received message to consensus: whoever may not speak to this member is stopped here. Safe for all
 * threads.
 */
final class Incoming {

    private static final Logger LOG = LoggerFactory.getLogger(Incoming.class);

    private final LocalPeer self;
    private volatile @Nullable TransportInbox inbox;

    /** What became of a message. */
    enum Verdict {
        /** It is on its way, or is of a kind that needs no way. */
        TAKEN,
        /** Too much waits. */
        FULL,
        /** Its sender was removed, or it is meant for another member. */
        REFUSED
    }

    Incoming(LocalPeer self) {
        this.self = self;
    }

    void connect(TransportInbox to) {
        Check.that(inbox == null, "the transport is connected already");
        inbox = to;
    }

    TransportInbox inbox() {
        return Check.present(inbox);
    }

    /** Whether it comes from a removed member or is meant for another one; both are logged. */
    boolean refuses(Message message) {
        if (inbox().removed(message.from())) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", self.hexId())
                    .addKeyValue("removed-member-id", Member.hex(message.from()))
                    .log("rejected Raft message from removed member");
            return true;
        }
        if (message.to() != self.id()) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", self.hexId())
                    .addKeyValue("mismatch-member-id", Member.hex(message.to()))
                    .log("rejected Raft message to mismatch member");
            return true;
        }
        return false;
    }

    Verdict take(Message message) {
        if (refuses(message)) return Verdict.REFUSED;
        if (message.type().isLocal()) return Verdict.TAKEN; // means nothing between members and is passed over
        return inbox().received(message) ? Verdict.TAKEN : Verdict.FULL;
    }
}
