package io.binnacle.member.peer;

import io.binnacle.raft.Message;

/** Takes decoded messages in the order of the stream. */
@FunctionalInterface
interface MessageSink {

    /**
     * A message was complete; a link heartbeat is one too ({@link RaftMessages#isLinkHeartbeat}).
     *
     * @param bytes length of the message in its full form, which is what is counted
     */
    void message(Message message, long bytes);
}
