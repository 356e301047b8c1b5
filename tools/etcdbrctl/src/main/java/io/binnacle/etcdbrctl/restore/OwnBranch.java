package io.binnacle.etcdbrctl.restore;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;

/** Finds the backups of a member that restores itself. Only the cluster id in its old log can name them. */
public final class OwnBranch {
    private OwnBranch() {}

    /** The id in a member's log; 0 if there is no log or its beginning is damaged. */
    public static long clusterId(Path wal) throws IOException {
        Disk disk = new SystemDisk();
        try {
            Bytes metadata = WalReading.exists(disk, wal) ? WalReading.metadata(disk, wal) : null;
            return metadata == null
                    ? 0
                    : Metadata.parseFrom(metadata.asByteBuffer()).getClusterID();
        } catch (WalException | InvalidProtocolBufferException | ProtoFormatException damaged) {
            return 0;
        }
    }
}
