package io.binnacle.etcdbrctl.restore;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;

/** Finds the backups of a member that restores itself: by the cluster id in its old log, or else by its peer URL. */
public final class OwnBranch {
    private OwnBranch() {}

    /**
     * The archive as that member sees it. Do not close it.
     *
     * @param cluster its {@link #clusterId}
     * @param unattended whether a peer URL alone may lead away from the main branch. An operator can be asked instead,
     *     and may be recovering where a drill once ran
     */
    public static Archive of(Archive archive, RestoreSettings settings, long cluster, boolean unattended) {
        String peerUrl = settings.peerUrls().split(",", 2)[0];
        return archive.seenBy(lineage -> {
            Branch byId = lineage.ofCluster(cluster);
            if (byId != null) return byId;
            Branch byUrl = lineage.ofMember(peerUrl);
            return unattended || lineage.main().equals(byUrl) ? byUrl : null;
        });
    }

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
