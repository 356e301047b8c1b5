package io.binnacle.member.state.commands;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.base.Bytes;

/** Parses backend records. Only this program or etcd writes them, so a parse failure means corruption. */
final class Stored {

    private Stored() {}

    /** Parses a stored record, or throws {@link CorruptRecord} naming its bucket and key. */
    static <T extends Message> T parse(String bucket, Bytes key, Bytes value, Parser<T> parser) {
        try {
            return OddText.parse(value, parser);
        } catch (InvalidProtocolBufferException malformed) {
            throw new CorruptRecord(bucket, key, malformed);
        }
    }

    /** Creates an exception identifying the record that failed to parse. */
    static CorruptRecord damaged(String bucket, Bytes key, Exception why) {
        return new CorruptRecord(bucket, key, why);
    }

    /**
     * A database record cannot be parsed. The member stops, since continuing would serve or replicate incorrect state.
     */
    static final class CorruptRecord extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        CorruptRecord(String bucket, Bytes key, Exception cause) {
            super("db: bucket " + bucket + ", key " + key + " does not parse: " + cause.getMessage(), cause);
        }
    }
}
