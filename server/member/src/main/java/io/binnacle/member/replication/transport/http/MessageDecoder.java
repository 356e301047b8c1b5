package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import java.util.function.ObjLongConsumer;

/** Reads what {@link MessageEncoder} writes. */
final class MessageDecoder implements StreamDecoder {

    private final ObjLongConsumer<Message> sink;
    private final Gather gather = new Gather();
    private int length = -1; // of the next message; negative until known

    MessageDecoder(ObjLongConsumer<Message> sink) {
        this.sink = sink;
    }

    @Override
    public void feed(Bytes bytes) throws BadFrame {
        gather.give(bytes);
        while (length >= 0 || gather.more()) { // a message may be empty
            if (length < 0) {
                if (!gather.has(Long.BYTES)) return;
                length = bounded(gather.takeNumber(), MESSAGE_BYTES_MAX);
            }
            if (!gather.has(length)) return;
            Bytes message = gather.take(length);
            length = -1;
            Message decoded = RaftMessages.decode(message);
            if (decoded != null) sink.accept(decoded, message.length());
        }
    }

    static int bounded(long length, long most) throws BadFrame {
        if (length < 0 || length > most) throw new BadFrame("rafthttp: error limit exceeded");
        return (int) length;
    }
}
