package io.binnacle.etcdbrctl.initialize;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.InternalRaftRequest;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.MalformedDatabase;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalException;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Judges a stopped member's files by reading them. Only what they contain can make them unusable: a lock, a missing
 * permission or a failed read is an exception, and no reason to replace them.
 */
record Validation(Path database, Path wal) {
    /** What validation makes of a data directory. */
    sealed interface Result {
        /** A member can start on it. */
        record Valid() implements Result {}

        /** It is sound, but even with its log it ends before the backup. */
        record Behind(long revisionMax, long backupRevision) implements Result {
            String reason() {
                return "it reaches revision " + revisionMax + " at most, but the backup reaches " + backupRevision;
            }
        }

        /** No key was ever stored there, so starting empty loses nothing. */
        record Blank() implements Result {}

        /** It holds a member's data, but a member must not start on it. */
        record Unusable(String reason) implements Result {}
    }

    private static final Disk DISK = new SystemDisk();

    /**
     * Examines the files.
     *
     * @param full whether to read every page of the database and every record of the log
     * @param backupRevision the revision that the files must reach, or 0
     */
    Result examine(boolean full, long backupRevision) throws IOException {
        boolean hasLog = !Files.notExists(wal) && WalReading.exists(DISK, wal);
        if (Files.notExists(database) || Files.size(database) == 0) {
            return hasLog ? new Result.Unusable(database + " is missing or empty") : new Result.Blank();
        }
        try (Database opened = Database.open(database)) {
            DatabaseFacts facts = opened.facts();
            if (!hasLog) {
                boolean unused = facts.revision() <= 1 && facts.authRevision() <= 1;
                return unused ? new Result.Blank() : new Result.Unusable("there is no log in " + wal);
            }
            if (!full && facts.revision() >= backupRevision) return new Result.Valid();
            List<String> faults = full ? opened.check() : List.of();
            if (!faults.isEmpty()) return new Result.Unusable(database + ": " + faults.getFirst());
            return examineLog(opened.appliedIndex(), facts.revision(), backupRevision);
        } catch (IOException e) {
            if (!isDamage(e)) throw e;
            return new Result.Unusable(Log.describe(e));
        }
    }

    static boolean isDamage(IOException failure) {

        return failure instanceof WalException
                || failure instanceof MalformedDatabase
                || failure instanceof SnapFiles.Damaged
                || failure.getCause() instanceof ProtoFormatException;
    }

    /** The database trails the log after a crash. Each write that it has yet to apply adds one revision at most. */
    private Result examineLog(long applied, long revision, long backupRevision) throws IOException {
        WalSnapshot start = WalReading.newestSnapshot(DISK, wal);
        Path snapshots = Check.present(database.getParent());
        String name = SnapFiles.name(start.term(), start.index());
        if (Files.exists(snapshots.resolve(name))) new SnapFiles(DISK, snapshots).read(name);
        if (applied < start.index()) {
            // A member that has received a database puts it in place when it starts.
            if (Files.exists(snapshots.resolve(DataLayout.receivedName(start.index())))) return new Result.Valid();
            return new Result.Unusable(
                    "the database ends at index " + applied + ", before the snapshot at " + start.index());
        }
        WalContents log = WalReading.readOnly(
                DISK,
                wal,
                start,
                entry -> new Entry(
                        entry.type(),
                        entry.typeSet(),
                        entry.term(),
                        entry.index(),
                        entry.index() > applied && mayWrite(entry) ? Bytes.EMPTY : null));
        if (log.lastIndex() < applied) {
            return new Result.Unusable(
                    "the log ends at index " + log.lastIndex() + ", before the database at " + applied);
        }
        long revisionMax = revision
                + log.entries().stream().filter(entry -> entry.data() != null).count();
        // No leader writes in term 1. Before the first entry of one, an earlier revision is one that somebody restored.
        boolean justRestored = start.term() == 1 && log.entries().isEmpty();
        if (justRestored || revisionMax >= backupRevision) return new Result.Valid();
        return new Result.Behind(revisionMax, backupRevision);
    }

    private static boolean mayWrite(Entry entry) {
        if (entry.type() != 0 || entry.data() == null) return false;
        try {
            InternalRaftRequest request =
                    InternalRaftRequest.parseFrom(entry.data().asByteBuffer());
            return request.hasPut() || request.hasDeleteRange() || request.hasTxn() || request.hasLeaseRevoke();
        } catch (InvalidProtocolBufferException _) {
            return false; // a request of the v2 API
        }
    }
}
