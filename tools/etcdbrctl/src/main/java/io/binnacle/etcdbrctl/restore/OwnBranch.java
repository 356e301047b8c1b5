package io.binnacle.etcdbrctl.restore;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.base.Bytes;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** Finds the backups of a member that restores itself: by the cluster id in its old log, or else by its peer URL. */
public final class OwnBranch {
    private OwnBranch() {}

    /**
     * The archive as that member sees it. Do not close it.
     *
     * @param copies whether its peer URL may lead to a copy. An operator who installs anew where a drill ran does not mean that
     */
    public static Archive of(Archive archive, RestoreSettings settings, boolean copies) throws IOException {
        long cluster = clusterId(
                Objects.requireNonNullElse(settings.walDir(), settings.dataDir().resolve(DataLayout.WAL)));
        String peerUrl = settings.peerUrls().split(",", 2)[0];
        return archive.seenBy(lineage -> {
            Branch byId = lineage.ofCluster(cluster);
            return byId != null ? byId : lineage.ofMember(peerUrl, copies);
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
