package io.binnacle.member.replication.consensus;

import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A leader's word to a follower that its forwarded membership change will not enter the log.
 *
 * <p>etcd's protocol has no such message. This one travels as a rejected heartbeat response, which nobody else sends,
 * with the request id and the name of the reason as its context. Only a leader of the message's term acts on a
 * heartbeat response, and that is the sender. So etcd ignores it, and its callers time out.
 */
record ChangeRefusal(long requestId, Refusal why) {

    /** The refusal that a message carries. Null if it has none, or names a reason that this release does not know. */
    static @Nullable ChangeRefusal in(Message message) {
        Bytes context = message.context();
        if (message.type() != MessageType.HEARTBEAT_RESP || !message.reject()) return null;
        if (context == null || context.length() < Long.BYTES) return null;
        String name = context.slice(Long.BYTES, context.length()).toUtf8();
        for (Refusal why : Refusal.values()) {
            if (why.name().equals(name)) return new ChangeRefusal(context.longAt(0), why);
        }
        return null;
    }

    /** The message from the leader of this term to a follower. */
    Message message(long to, long leader, long term) {
        return new Message(
                MessageType.HEARTBEAT_RESP,
                to,
                leader,
                term,
                0,
                0,
                EntrySlice.EMPTY,
                0,
                null,
                true,
                0,
                context(),
                0,
                List.of());
    }

    private Bytes context() {
        byte[] name = why.name().getBytes(StandardCharsets.US_ASCII);
        return Bytes.of(ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(requestId)
                .put(name)
                .array());
    }
}
