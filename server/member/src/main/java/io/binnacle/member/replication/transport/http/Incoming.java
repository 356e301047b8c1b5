package io.binnacle.member.replication.transport.http;

import io.binnacle.member.replication.transport.TransportInbox;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.confchange.MalformedChange;
import io.binnacle.raft.confchange.MembershipChange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes received messages to consensus, rejecting those this member must not accept. Thread-safe. */
public record Incoming(LocalPeer self, TransportInbox inbox) {

    private static final Logger LOG = LoggerFactory.getLogger(Incoming.class);

    /** The result of delivering a message. */
    public enum Verdict {
        /** Queued, or of a type that needs no delivery. */
        TAKEN,
        /** The inbox is full. */
        FULL,
        /** The sender was removed, or the message is malformed or addressed to another member. */
        REFUSED
    }

    /** Whether the message is from a removed member, addressed to another member, or malformed. Each is logged. */
    boolean refuses(Message message) {
        if (inbox.removed(message.from())) {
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
        if (isWellFormed(message)) return false;
        LOG.atWarn()
                .addKeyValue("local-member-id", self.hexId())
                .addKeyValue("from", Member.hex(message.from()))
                .addKeyValue("message-type", message.type().label())
                .log("rejected malformed Raft message");
        return true;
    }

    /** The core takes these properties for granted, and would stop the member. */
    private static boolean isWellFormed(Message message) {
        EntrySlice entries = message.entries();
        if ((message.term() | message.logTerm() | message.index() | message.commit() | message.rejectHint()) < 0) {
            return false;
        }
        for (int at = 0; at < entries.size(); at++) {
            Entry entry = entries.get(at);
            if (message.type() == MessageType.APP && entry.index() != message.index() + 1 + at) return false;
            if (entry.changesMembership() && !isChange(entry)) return false;
        }
        return !entries.isEmpty() || (message.type() != MessageType.PROP && message.type() != MessageType.READ_INDEX);
    }

    private static boolean isChange(Entry entry) {
        try {
            var unused = MembershipChange.of(entry.type(), entry.data());
            return true;
        } catch (MalformedChange invalid) {
            return false;
        }
    }

    /** Checks a message, and queues it for consensus. */
    public Verdict take(Message message) {
        if (refuses(message)) return Verdict.REFUSED;
        if (message.type().isLocal()) return Verdict.TAKEN; // local message types from peers are ignored
        return inbox.received(message) ? Verdict.TAKEN : Verdict.FULL;
    }
}
