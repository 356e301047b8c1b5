package io.binnacle.member.replication.transport.http;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.raft.Message;
import java.nio.ByteBuffer;

/** The stream of whole messages: {@code u64 length | message}, big-endian. */
final class MessageEncoder implements StreamEncoder {

    @Override
    public long encode(Message message, ProtoWriter to) {
        int lengthAt = to.length();
        to.bigEndian(0); // known only afterwards
        MessageCodec.encode(message, to);
        int length = to.length() - lengthAt - Long.BYTES;
        ByteBuffer.wrap(to.array()).putLong(lengthAt, length);
        return length;
    }

    @Override
    public void heartbeat(ProtoWriter to) {
        var unused = encode(RaftMessages.LINK_HEARTBEAT, to);
    }
}
