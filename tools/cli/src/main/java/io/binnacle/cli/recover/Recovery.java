package io.binnacle.cli.recover;

import io.binnacle.command.CommandFailure;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.member.apply.Member;
import io.binnacle.member.start.OfflineApply;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.Database;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.LeaseChanges;
import io.binnacle.restore.Rewrite;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the new member's files beside the old ones, and swaps them. Until the swap, the old files are only read, and a
 * recovery that was killed starts afresh. The swap takes two renames or more; {@link DataLayout#RECOVERY} is written
 * before them, so that a second run can finish it and no member starts on the gap.
 */
final class Recovery {
    private static final Disk DISK = new SystemDisk();
    /** Every lease is in the database, so no TTL has to be guessed. */
    private static final LeaseChanges LEASES = new LeaseChanges(Map.of(), Set.of(), false, Map.of(), 60);

    /**
     * What a recovery has made.
     *
     * @param oldData where the old directory is now; null if an earlier run has moved it
     */
    record Outcome(long revision, @Nullable Path oldData) {}

    private final Path dataDir;
    private final Path wal;
    private final DataDirectory directory;
    private final Path marker;

    Recovery(Path dataDir, Path wal) {
        this.dataDir = dataDir;
        this.wal = wal;
        this.directory = new DataDirectory(dataDir, wal);
        this.marker = dataDir.resolve(DataLayout.RECOVERY);
    }

    /** Whether a run was killed after it had moved the old data aside. */
    boolean isHalfDone() {
        return Files.exists(marker) && directory.isRestoreUnfinished();
    }

    /** Removes what a run has left that was killed before or after the swap. */
    void tidy() throws IOException {
        if (!Files.exists(marker)) return;
        try (Closeable _ = directory.claim()) {
            DISK.deleteTree(directory.work());
        }
    }

    /** Makes the survivor the only member. It keeps the ids, so that it can tell the others that they are removed. */
    Outcome run(Survivor survivor, List<String> peerUrls, long bump) throws IOException, CommandFailure {
        try (Closeable _ = directory.claim()) {
            stage(survivor, peerUrls, bump);
            if (!Survivor.read(dataDir, wal).position().equals(survivor.position())) {
                throw new IOException("a member has run on " + dataDir + " meanwhile: keep it stopped, and try again");
            }
            return swap();
        }
    }

    /** Goes on where {@link #isHalfDone} holds. */
    Outcome finish() throws IOException, CommandFailure {
        try (Closeable _ = directory.claim()) {
            return swap();
        }
    }

    /** Does all that comes before the swap. */
    void stage(Survivor survivor, List<String> peerUrls, long bump) throws IOException, CommandFailure {
        Path staged = directory.stageDatabase();
        Path copy = directory.work().resolve("survivor.db");
        try (Database old = Database.open(survivor.database())) { // its lock keeps a member from writing
            List<String> flaws = old.check();
            if (!flaws.isEmpty()) throw new IOException(survivor.database() + " is damaged: " + flaws.getFirst());
            Files.copy(survivor.database(), copy, StandardCopyOption.REPLACE_EXISTING);
        }
        OfflineApply.run(DISK, copy, survivor.tail());
        String name = Survivor.label(survivor.self());
        String members = peerUrls.stream().map(url -> name + "=" + url).collect(Collectors.joining(","));
        String ids = Member.hex(survivor.clusterId()) + "/"
                + Member.hex(survivor.self().id());
        try (Database applied = Database.open(copy)) {
            long revision = applied.facts().revision();
            Rewrite.Goal goal = new Rewrite.Goal(revision, revision, bump, LEASES, false);
            Rewrite.write(applied, goal, cluster(ids, members, applied), staged, _ -> {});
        }
        Files.delete(copy);
        Files.writeString(
                marker,
                ids + "\n" + members,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        DISK.syncDirectory(directory.work());
        DISK.syncDirectory(dataDir);
    }

    /** Takes {@code CLUSTER/MEMBER}, or the token that an earlier release has noted in their place. */
    private static InitialCluster cluster(String ids, String members, Database database)
            throws IOException, CommandFailure {
        InitialCluster derived = InitialCluster.of(members, ids);
        String[] parts = ids.split("/", 2);
        if (parts.length < 2) return derived;
        long id = Member.ofHex(parts[1]);
        InitialCluster.Founder named = derived.members().getFirst();
        return new InitialCluster(
                List.of(new InitialCluster.Founder(id, named.name(), named.peerUrls())),
                Member.ofHex(parts[0]),
                Stream.concat(database.memberIds().stream(), database.removedIds().stream())
                        .sorted()
                        .filter(each -> each != id)
                        .toList());
    }

    /** Writes the log anew each time, since an earlier run may have moved a separate one into place already. */
    private Outcome swap() throws IOException, CommandFailure {
        String[] noted = Files.readString(marker).split("\n", 2);
        if (noted.length < 2) throw new IOException(marker + " is damaged");
        InitialCluster cluster;
        long revision;
        try (Database staged = Database.open(directory.work().resolve(DataLayout.DATABASE))) {
            cluster = cluster(noted[0], noted[1], staged);
            revision = staged.facts().revision();
        }
        directory.stageLog(cluster, cluster.members().getFirst().name());
        return new Outcome(revision, directory.install(Instant.now()));
    }
}
