package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.command.RawText;

/** Ends of key ranges, as the API wants them. */
final class KeyRanges {
    /** As a key the first of all; as an end "no end". */
    static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private KeyRanges() {}

    /** The bytes of a word of the command line. */
    static ByteString bytes(String word) {
        return ByteString.copyFrom(RawText.bytes(word));
    }

    /** The first key behind all that begin with a prefix; "no end" where there is none. */
    static ByteString prefixEnd(ByteString prefix) {
        return ByteString.copyFrom(
                Range.prefixEnd(Bytes.of(prefix.toByteArray())).toByteArray());
    }
}
