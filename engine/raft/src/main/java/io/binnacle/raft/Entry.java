package io.binnacle.raft;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A log entry: raftpb.Entry. Field presence is preserved, since a member re-encodes the entries it receives.
 *
 * @param typeSet whether the type is present on the wire; false for normal proposals and a new leader's empty entry
 * @param term the term of the leader that created it; 0 while it is only a proposal
 * @param index the log index, starting at 1; 0 while it is only a proposal
 * @param data the command, or null if the field is absent
 */
public record Entry(
        EntryType type,
        boolean typeSet,
        long term,
        long index,
        @Nullable Bytes data) {

    public static Entry proposed(@Nullable Bytes data) {
        return new Entry(EntryType.NORMAL, false, 0, 0, data);
    }

    public Entry at(long placedTerm, long placedIndex) {
        return new Entry(type, typeSet, placedTerm, placedIndex, data);
    }

    public boolean changesMembership() {
        return type != EntryType.NORMAL;
    }

    public int dataBytes() {
        return data == null ? 0 : data.length();
    }

    /** The size of the encoded raftpb.Entry in bytes, as counted by size limits. */
    public long encodedBytes() {
        long bytes = 2L + varintBytes(term) + varintBytes(index);
        if (typeSet) bytes += 2;
        if (data != null) bytes += 1 + varintBytes(data.length()) + data.length();
        return bytes;
    }

    private static int varintBytes(long value) {
        return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }
}
