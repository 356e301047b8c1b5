package io.binnacle.member.replication.transport.http;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.raft.Message;

/** The stream of whole messages: {@code u64 length | message}, big-endian. */
final class MessageEncoder implements StreamEncoder {

    @Override
    public long encode(Message message, ProtoWriter to) {
        io.binnacle.api.raftpb.Message wire = RaftMessages.toWire(message);
        int length = wire.encodedLength();
        to.bigEndian(length);
        wire.encode(to);
        return length;
    }

    @Override
    public void heartbeat(ProtoWriter to) {
        to.bigEndian(io.binnacle.api.raftpb.Message.LINK_HEARTBEAT.length());
        to.raw(io.binnacle.api.raftpb.Message.LINK_HEARTBEAT);
    }
}
