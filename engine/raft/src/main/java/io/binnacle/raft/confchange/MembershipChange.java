package io.binnacle.raft.confchange;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntryType;
import org.jspecify.annotations.Nullable;

/** The payload of a membership entry, in the original or the V2 format. */
public sealed interface MembershipChange permits ConfChange, ConfChangeV2 {

    EntryType entryType();

    /** The encoded raftpb message. */
    Bytes encode();

    /** Converts this change to the more general V2 format. */
    ConfChangeV2 asV2();

    /** The entry that proposes it. */
    default Entry toEntry() {
        return new Entry(entryType(), true, 0, 0, encode());
    }

    /**
     * Decodes the data of a membership entry.
     *
     * @throws MalformedChange if the data is invalid
     */
    static MembershipChange of(EntryType type, @Nullable Bytes data) {
        Bytes encoded = data == null ? Bytes.EMPTY : data;
        return switch (type) {
            case CONF_CHANGE -> ChangeCodec.decodeV1(encoded);
            case CONF_CHANGE_V2 -> ChangeCodec.decodeV2(encoded);
            case NORMAL -> throw new IllegalArgumentException("not a membership change entry");
        };
    }
}
