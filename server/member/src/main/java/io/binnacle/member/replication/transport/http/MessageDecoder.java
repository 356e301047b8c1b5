package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import java.util.function.ObjLongConsumer;

/** Reads what {@link MessageEncoder} writes. */
final class MessageDecoder implements StreamDecoder {

    private final ObjLongConsumer<Message> sink;
    private final Gather gather = new Gather();

    MessageDecoder(ObjLongConsumer<Message> sink) {
        this.sink = sink;
    }

    @Override
    public void feed(Bytes bytes) throws BadFrame {
        gather.give(bytes);
        for (Bytes message; (message = gather.takeSized(MESSAGE_BYTES_MAX)) != null; ) {
            Message decoded = MessageCodec.decode(message);
            if (decoded != null) sink.accept(decoded, message.length());
        }
    }
}
