package io.binnacle.member.peer;

import io.binnacle.base.Check;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.TransportInbox;
import io.binnacle.raft.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes received messages to consensus, rejecting those this member must not accept. Thread-safe. */
final class Incoming {

    private static final Logger LOG = LoggerFactory.getLogger(Incoming.class);

    private final LocalPeer self;
    private volatile @Nullable TransportInbox inbox;

    /** The result of delivering a message. */
    enum Verdict {
        /** Queued, or of a type that needs no delivery. */
        TAKEN,
        /** The inbox is full. */
        FULL,
        /** The sender was removed, or the message is addressed to another member. */
        REFUSED
    }

    Incoming(LocalPeer self) {
        this.self = self;
    }

    void connect(TransportInbox to) {
        Check.that(inbox == null, "the transport is already connected");
        inbox = to;
    }

    TransportInbox inbox() {
        return Check.present(inbox);
    }

    /** Whether the message is from a removed member or addressed to another member. Both cases are logged. */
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
        if (message.type().isLocal()) return Verdict.TAKEN; // local message types from peers are ignored
        return inbox().received(message) ? Verdict.TAKEN : Verdict.FULL;
    }
}
