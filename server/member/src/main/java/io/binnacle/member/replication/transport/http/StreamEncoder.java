package io.binnacle.member.replication.transport.http;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.raft.Message;

/** Writes messages into one stream, in order. One thread at a time. */
public sealed interface StreamEncoder permits AppendEncoder, MessageEncoder {

    /**
     * Appends a message's frame.
     *
     * @return the size of the message's full encoding, as used in metrics
     */
    long encode(Message message, ProtoWriter to);

    void heartbeat(ProtoWriter to);
}
