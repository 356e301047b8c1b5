package io.binnacle.cli.recover;

import io.binnacle.command.CommandFailure;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.member.replication.startup.OfflineApply;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.Pod;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.Database;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.LeaseChanges;
import io.binnacle.restore.Once;
import io.binnacle.restore.RestoredTerm;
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
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a survivor's directory into that of a cluster of one.
 *
 * <ol>
 *   <li>Copy the database, and apply the rest of the log to the copy.
 *   <li>Rewrite the copy with a higher revision and the survivor as its only member.
 *   <li>Write the marker {@link DataLayout#RECOVERY}, which holds the new cluster's ids and URLs, and the old term.
 *   <li>Write a new log with a higher term, move the old files aside, and move the new ones into place.
 * </ol>
 *
 * <p>Until the last step, the old files are only read, and an interrupted recovery starts afresh. That step takes
 * several renames: the marker lets a second run finish them, and keeps a member from starting in between.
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
    private final Once once;

    Recovery(Path dataDir, Path wal, Once once) {
        this.once = once;
        this.dataDir = dataDir;
        this.wal = wal;
        this.directory = new DataDirectory(dataDir, wal);
        this.marker = dataDir.resolve(DataLayout.RECOVERY);
    }

    /** Whether a run was killed after it had moved the old data aside. */
    boolean isHalfDone() {
        return Files.exists(marker) && directory.isRestoreUnfinished();
    }

    /** Deletes the work directory of a run that was killed before or after the swap. */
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

    /** Completes an interrupted swap; see {@link #isHalfDone}. */
    Outcome finish() throws IOException, CommandFailure {
        try (Closeable _ = directory.claim()) {
            return swap();
        }
    }

    /** Steps 1 to 3. */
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
        if (isCopy(survivor, peerUrls)) ids = UUID.randomUUID().toString();
        try (Database applied = Database.open(copy)) {
            long revision = applied.facts().revision();
            Rewrite.Goal goal = new Rewrite.Goal(revision, revision, bump, LEASES, false);
            Rewrite.write(applied, goal, cluster(ids, members, applied), staged, _ -> {});
        }
        Files.delete(copy);
        directory.stage(once);
        Files.writeString(
                marker,
                ids + "\n" + members + "\n" + survivor.term(),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        DISK.syncDirectory(directory.work());
        DISK.syncDirectory(dataDir);
    }

    /** Whether a pod holds another pod's volume. The original cluster goes on, so the copy must not share its ids. */
    private boolean isCopy(Survivor survivor, List<String> peerUrls) {
        return once.isNamed()
                && survivor.self().peerUrls().stream().noneMatch(url -> Pod.namesHost(url, peerUrls.getFirst()));
    }

    /** Builds the new cluster. {@code ids} is {@code CLUSTER/MEMBER}, or a token from which new ids follow. */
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

    /** Step 4. Always writes the log, since an interrupted run may already have moved a separate one into place. */
    private Outcome swap() throws IOException, CommandFailure {
        String[] noted = Files.readString(marker).split("\n", 3);
        String oldTerm = noted.length < 3 ? "0" : noted[2]; // a stored note may have none
        if (noted.length < 2 || !oldTerm.matches("[0-9]{1,18}")) throw new IOException(marker + " is damaged");
        InitialCluster cluster;
        long revision;
        try (Database staged = Database.open(directory.work().resolve(DataLayout.DATABASE))) {
            cluster = cluster(noted[0], noted[1], staged);
            revision = staged.facts().revision();
        }
        long term = RestoredTerm.after(Long.parseLong(oldTerm), Instant.now());
        directory.stageLog(cluster, cluster.members().getFirst().name(), term);
        return new Outcome(revision, directory.install(Instant.now()));
    }
}
