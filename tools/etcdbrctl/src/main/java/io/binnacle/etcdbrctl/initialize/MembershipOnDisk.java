package io.binnacle.etcdbrctl.initialize;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.raftpb.ConfChange;
import io.binnacle.api.raftpb.ConfState;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.Database;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * The cluster of a stopped member, read from the undamaged parts of its files. The configuration cannot say: a member
 * ignores {@code initial-cluster} after its first start.
 *
 * @param clusterId 0 if unknown
 * @param members how many the cluster has, learners included; 0 if unknown
 */
record MembershipOnDisk(long clusterId, int members) {
    static final MembershipOnDisk UNKNOWN = new MembershipOnDisk(0, 0);

    private static final Disk DISK = new SystemDisk();
    // The values of raftpb.EntryType and raftpb.ConfChangeType.
    private static final int CONF_CHANGE = 1;
    private static final int REMOVE_NODE = 1;

    /** The database and the log each know the members, and either may trail the other. */
    static MembershipOnDisk read(long clusterId, Path database, Path wal) throws IOException {
        Set<Long> members = new HashSet<>();
        long applied = 0;
        if (Files.exists(database) && Files.size(database) > 0) {
            try (Database opened = Database.open(database)) {
                members.addAll(opened.memberIds());
                if (!members.isEmpty()) applied = opened.appliedIndex();
            } catch (IOException e) {
                if (!Validation.isDamage(e)) throw e;
            }
        }
        if (WalReading.exists(DISK, wal)) {
            try {
                followLog(wal, applied, members);
            } catch (WalException | InvalidProtocolBufferException | ProtoFormatException damaged) {
                // Validation reports the damage. What was read before it still holds.
            }
        }
        return new MembershipOnDisk(clusterId, members.size());
    }

    /** An addition counts at once, and a removal only when it is committed. */
    private static void followLog(Path wal, long applied, Set<Long> members) throws IOException {
        WalSnapshot start = WalReading.newestSnapshot(DISK, wal);
        ConfState atStart = start.confState();
        if (atStart != null && applied < start.index()) {
            members.clear();
            members.addAll(atStart.voters());
            members.addAll(atStart.learners());
        }
        WalContents log = WalReading.readOnly(DISK, wal, start, WalReading::outline);
        long committed = log.state() == null ? 0 : log.state().commit();
        for (Entry entry : log.entries()) {
            if (entry.type() != CONF_CHANGE || entry.data() == null || entry.index() <= applied) continue;
            ConfChange change = ConfChange.decode(entry.data());
            if (change.type() != REMOVE_NODE) {
                members.add(change.nodeId());
            } else if (entry.index() <= committed) {
                members.remove(change.nodeId());
            }
        }
    }
}
