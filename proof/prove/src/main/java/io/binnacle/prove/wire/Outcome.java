package io.binnacle.prove.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

/** The result of one receive on a call. */
public sealed interface Outcome {
    /** A message, as the bytes on the wire after decompression. The array belongs to the receiver. */
    @SuppressWarnings("ArrayRecordComponent") // only carries bytes; never compared
    record Message(byte[] bytes) implements Outcome {
        /** A malformed message ends the proof. */
        public <T> T as(Parser<T> parser) {
            try {
                return parser.parseFrom(bytes);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("response is not valid protobuf", e);
            }
        }
    }

    /** The end of the call; code 0 is OK. */
    record End(int code, String message) implements Outcome {
        public boolean ok() {
            return code == 0;
        }
    }

    /** Neither a message nor a final status arrived before the timeout. */
    record Silence() implements Outcome {}
}
