package io.binnacle.member.peer;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.raft.Message;

/** Writes messages into one stream, in order. One thread at a time. */
sealed interface StreamEncoder permits AppendEncoder, MessageEncoder {

    /**
     * Appends the frame of a message.
     *
     * @return length of the message in its full form, which is what is counted
     */
    long encode(Message message, ProtoWriter to);

    /** Appends the frame that says that this side is alive. */
    void heartbeat(ProtoWriter to);
}
