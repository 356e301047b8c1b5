package io.binnacle.member.replication.transport.http;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;

/**
 * The stream of append requests, msgappv2. Each frame begins with its form:
 *
 * <pre>
 * 0                                                     link heartbeat
 * 1 | u64 n | n times (u64 length | entry) | u64 commit  entries right behind those of the last frame, in the same term
 * 2 | u64 length | message                              anything else
 * </pre>
 */
final class AppendEncoder implements StreamEncoder {

    static final int HEARTBEAT = 0;
    static final int ENTRIES = 1;
    static final int WHOLE = 2;
    static final int HEARTBEAT_BYTES = 2; // size of the equivalent full message

    private final MessageEncoder whole = new MessageEncoder();
    private long term; // of the last message sent
    private long index; // the last entry sent

    @Override
    public long encode(Message message, ProtoWriter to) {
        EntrySlice entries = message.entries();
        if (message.type() == MessageType.APP
                && message.index() == index
                && message.logTerm() == term
                && message.term() == term) {
            to.single(ENTRIES);
            to.bigEndian(entries.size());
            for (int at = 0; at < entries.size(); at++) {
                Entry entry = RaftMessages.toWire(entries.get(at));
                to.bigEndian(entry.encodedLength());
                entry.encode(to);
            }
            to.bigEndian(message.commit());
            index += entries.size();
            return RaftMessages.appendBytes(message);
        }
        to.single(WHOLE);
        long bytes = whole.encode(message, to);
        term = message.term();
        index = entries.isEmpty() ? message.index() : entries.last().index();
        return bytes;
    }

    @Override
    public void heartbeat(ProtoWriter to) {
        to.single(HEARTBEAT);
    }
}
