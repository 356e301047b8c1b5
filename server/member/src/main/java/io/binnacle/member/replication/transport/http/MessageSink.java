package io.binnacle.member.replication.transport.http;

import io.binnacle.raft.Message;

/** Receives decoded messages in stream order. */
@FunctionalInterface
public interface MessageSink {

    /**
     * Called for each complete message, including link heartbeats ({@link RaftMessages#isLinkHeartbeat}).
     *
     * @param bytes the size of the message's full encoding, as used in metrics
     */
    void message(Message message, long bytes);
}
