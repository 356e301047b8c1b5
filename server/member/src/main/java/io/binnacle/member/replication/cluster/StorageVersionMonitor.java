package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.StorageVersion;
import io.binnacle.member.state.commands.SemVer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a member's storage version in line with the cluster version. */
final class StorageVersionMonitor extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(StorageVersionMonitor.class);
    private static final SemVer FIRST_STORED = new SemVer(3, 6, 0);

    private @Nullable SemVer versionSeen;

    StorageVersionMonitor(LocalMember member, long periodNanos) {
        super("storage-version", member, periodNanos);
    }

    @Override
    protected void turn() {
        SemVer version = member.membership().clusterVersion();
        if (!Objects.equals(version, versionSeen)) repeatIn(0);
        versionSeen = version;
    }

    @Override
    protected void round() {
        SemVer cluster = member.membership().clusterVersion();
        if (cluster == null || cluster.isSameMinor(VersionRules.LOWEST)) return;
        boolean taken = member.applying().onApply(() -> {
            SemVer stored = StorageVersion.of(member.database().backend());
            if (stored != null && stored.isSameMinor(cluster)) return;
            // Wait for the snapshot: an older etcd cannot read the log from before the downgrade, and operators stop
            // this member as soon as they see the lower storage version.
            if (stored != null && cluster.isBelow(stored) && member.applying().snapshotPending()) return;
            LOG.atInfo()
                    .addKeyValue("cluster-version", cluster.toString())
                    .addKeyValue("storage-version", stored == null ? "3.5.0" : stored.toString())
                    .log("cluster version differs from storage version.");
            if (stored == null && FIRST_STORED.isBelow(cluster)) logUpdated(FIRST_STORED);
            logUpdated(cluster.minorOnly());
            StorageVersion.set(member.database().backend(), cluster);
            if (!member.membership().downgrade().enabled()) return;
            LOG.atInfo()
                    .addKeyValue(
                            "target-version", member.membership().downgrade().target())
                    .addKeyValue("server-version", SemVer.SERVER.toString())
                    .log("The server is ready to downgrade");
        });
        if (!taken) versionSeen = null; // apply queue full; retry next cycle
    }

    private static void logUpdated(SemVer version) {
        LOG.atInfo().addKeyValue("new-storage-version", version.toString()).log("updated storage version");
    }
}
