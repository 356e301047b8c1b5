package io.binnacle.cli.recover;

import io.binnacle.api.etcdserverpb.Metadata;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.health.LogEnd;
import io.binnacle.restore.Database;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What the directory of a stopped member holds.
 *
 * @param others the other members that its database lists
 * @param term the last term that it knew of, which may be later than that of its last entry
 * @param written when its log was last written, by that host's clock
 * @param tail the entries that its database lacks, committed or not
 */
record Survivor(
        long clusterId,
        Member self,
        List<Member> others,
        LogEnd position,
        long term,
        Instant written,
        Path database,
        List<Entry> tail) {
    private static final Disk DISK = new SystemDisk();
    private static final int NORMAL = 0;

    /**
     * Reads the directory, and changes nothing.
     *
     * @throws IOException if it is damaged or incomplete, or its member was removed
     */
    static Survivor read(Path dataDir, Path wal) throws IOException {
        WalSnapshot at = WalReading.newestSnapshot(DISK, wal);
        Path path = database(dataDir, at);
        List<Member> members = new ArrayList<>();
        long applied;
        try (Database database = Database.open(path)) {
            applied = database.appliedIndex();
            for (Bytes json : database.members()) members.add(Member.fromJson(json));
        }
        WalContents log = WalReading.readOnly(
                DISK, wal, at, entry -> entry.index() > applied ? entry : WalReading.outline(entry));
        LogEnd end = log.entries().isEmpty()
                ? new LogEnd(at.term(), at.index())
                : new LogEnd(
                        log.entries().getLast().term(), log.entries().getLast().index());
        if (log.metadata() == null || applied < at.index() || applied > end.index()) {
            throw new IOException("the log in " + wal + " (entries " + at.index() + " to " + end.index()
                    + ") does not go with the database (entry " + applied + ")");
        }
        Metadata ids = Metadata.parseFrom(log.metadata().asByteBuffer());
        Member self = members.stream()
                .filter(each -> each.id() == ids.getNodeID())
                .findFirst()
                .orElseThrow(() -> new IOException("member " + Member.hex(ids.getNodeID())
                        + " was removed from its cluster, or had not joined it yet"));
        members.remove(self);
        members.sort(Comparator.comparing(Survivor::label));
        List<Entry> tail =
                log.entries().stream().filter(each -> each.index() > applied).toList();
        long term = Math.max(end.term(), log.state() == null ? 0 : log.state().term());
        return new Survivor(ids.getClusterID(), self, List.copyOf(members), end, term, written(wal), path, tail);
    }

    /** The current database file. If the member stopped while installing a snapshot, that is the received file. */
    private static Path database(Path dataDir, WalSnapshot at) throws IOException {
        Path usual = dataDir.resolve(DataLayout.DATABASE);
        Path received = DataLayout.received(dataDir, at.index());
        try (Database database = Database.open(usual)) {
            return database.appliedIndex() < at.index() && Files.exists(received) ? received : usual;
        }
    }

    private static Instant written(Path wal) throws IOException {
        String newest = DISK.list(wal).stream()
                .filter(name -> name.endsWith(".wal"))
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> new IOException("no log in " + wal));
        return Files.getLastModifiedTime(wal.resolve(newest)).toInstant().truncatedTo(ChronoUnit.SECONDS);
    }

    /** A member's name, or else its id. */
    static String label(Member member) {
        return member.name().isEmpty() ? Member.hex(member.id()) : member.givenName();
    }

    /** Whether the log changes the membership further than the database knows. */
    boolean membershipChanges() {
        return tail.stream().anyMatch(entry -> entry.type() != NORMAL);
    }
}
