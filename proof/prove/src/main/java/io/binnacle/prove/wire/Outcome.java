package io.binnacle.prove.wire;

/** The result of one receive on a call. */
public sealed interface Outcome {
    /** A message, as the bytes on the wire after decompression. The array belongs to the receiver. */
    @SuppressWarnings("ArrayRecordComponent") // only carries bytes; never compared
    record Message(byte[] bytes) implements Outcome {}

    /** The end of the call; code 0 is OK. */
    record End(int code, String message) implements Outcome {
        public boolean ok() {
            return code == 0;
        }
    }

    /** Neither a message nor a final status arrived before the timeout. */
    record Silence() implements Outcome {}
}
