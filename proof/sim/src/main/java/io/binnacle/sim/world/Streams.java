package io.binnacle.sim.world;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.transport.http.BadFrame;
import io.binnacle.member.replication.transport.http.StreamDecoder;
import io.binnacle.member.replication.transport.http.StreamEncoder;
import io.binnacle.member.replication.transport.http.StreamKind;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Both ends of the streams that one process writes. A frame depends on those before it, so it is decoded at once, and
 * the network's faults strike the decoded message.
 */
final class Streams {

    private record Name(long to, StreamKind kind) {}

    private record Stream(StreamEncoder encoder, StreamDecoder decoder) {}

    private final long self;
    private final SplittableRandom random;
    private final Map<Name, Stream> open = new HashMap<>();
    private final ProtoWriter scratch = new ProtoWriter(1024);
    private final ArrayDeque<Message> decoded = new ArrayDeque<>();

    Streams(long self, SplittableRandom random) {
        this.self = self;
        this.random = random;
    }

    /** The message as its receiver decodes it. Some frames arrive in two chunks. */
    Message carry(Message message) {
        StreamKind kind = message.type() == MessageType.APP ? StreamKind.APPEND : StreamKind.MESSAGE;
        Stream stream = open.computeIfAbsent(
                new Name(message.to(), kind),
                name -> new Stream(kind.encoder(), kind.decoder(name.to(), self, (each, _) -> decoded.add(each))));
        scratch.reset();
        stream.encoder().encode(message, scratch);
        Bytes frame = scratch.toBytes();
        int split = random.nextInt(8) == 0 ? random.nextInt(frame.length()) : 0;
        try {
            if (split > 0) stream.decoder().feed(frame.slice(0, split));
            stream.decoder().feed(frame.slice(split, frame.length()));
        } catch (BadFrame bad) {
            throw new Violation("wire", bad.getMessage() + ": " + message);
        }
        if (decoded.size() != 1) throw new Violation("wire", message + " is decoded as " + decoded);
        return decoded.remove();
    }
}
