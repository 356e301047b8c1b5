package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot as held by Raft and in {@code .snap} files: raftpb.Snapshot. The database itself is transferred and stored
 * alongside it.
 *
 * @param data the membership document that 3.6 reads; null if absent
 * @param metadata the snapshot's position in the log; always written
 */
public record Snapshot(@Nullable Bytes data, SnapshotMetadata metadata) {

    private static final int DATA = 1 << 3 | Wire.BYTES;
    private static final int METADATA = 2 << 3 | Wire.BYTES;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static Snapshot decode(Bytes message) {
        @Nullable Bytes data = null;
        Bytes metadata = Bytes.EMPTY;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case DATA -> data = reader.bytes();
                case METADATA -> metadata = ProtoReader.merged(metadata, reader.bytes());
                default -> reader.skip(tag);
            }
        }
        return new Snapshot(data, SnapshotMetadata.decode(metadata));
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        if (data != null) to.bytesField(1, data);
        to.bytesField(2, metadata.encoded());
        return to.toBytes();
    }
}
