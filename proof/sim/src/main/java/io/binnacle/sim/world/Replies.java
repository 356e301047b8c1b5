package io.binnacle.sim.world;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;

/** Client-side callbacks for a call. */
public interface Replies {

    /**
     * Receives a message from the service. Returns the time in nanoseconds that the client needs before it accepts the
     * next one.
     */
    long message(Bytes message);

    /** Called when the call ends. No further callbacks follow. */
    void ended(Status status);

    /** Parses a member's response, which must be well-formed. */
    static <T> T parse(Bytes message, Parser<T> parser) {
        try {
            return parser.parseFrom(message.asByteBuffer());
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException("malformed response", malformed);
        }
    }
}
