package io.binnacle.client.etcd;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;

/** Key range bounds in the form the API expects. */
public final class KeyRanges {
    /** As a key, the smallest possible key; as a range end, "unbounded". */
    public static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private KeyRanges() {}

    /** The raw bytes of a command-line argument. */
    public static ByteString bytes(String word) {
        return ByteString.copyFrom(RawText.bytes(word));
    }

    /** The first key after all keys with the prefix; "unbounded" if no such key exists. */
    public static ByteString prefixEnd(ByteString prefix) {
        return ByteString.copyFrom(
                Range.prefixEnd(Bytes.of(prefix.toByteArray())).toByteArray());
    }

    /** A read of the keys with a prefix. */
    public static RangeRequest.Builder under(ByteString prefix) {
        return RangeRequest.newBuilder().setKey(prefix).setRangeEnd(prefixEnd(prefix));
    }
}
