package io.binnacle.cli.directory;

import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.MemberFiles;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.DataDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code set-aside}: moves one {@link DataPart} out of a member's way. It only renames. */
public final class SetAsideCommand {
    private static final Disk DISK = new SystemDisk();
    private static final List<String> WORDS =
            Stream.of(DataPart.values()).map(DataPart::word).toList();

    private final Invocation call;
    private final Path dataDir;
    private final MemberFiles files;
    private final Instant now = Instant.now();

    private SetAsideCommand(Invocation call) throws CommandFailure {
        this.call = call;
        this.dataDir = Directories.dataDir(call);
        this.files = new MemberFiles(DISK, dataDir, null);
    }

    public static Command command() {
        return new Command("set-aside " + String.join("|", WORDS), "Moves a member's data, or one file, out of its way")
                .describes("""
                    Moves a part of a data directory to a name with quarantine-TIME, and prints where it is. It deletes
                    nothing. Run it where the directory is. For the first three, the member must be stopped.

                      member        all of the member's data, with its log, before it is replaced or restored
                      guard.json    its finding that its data is lost or damaged; it then uses that data again
                      rejoin.json   the note of an unfinished rejoin
                      restore.part  an unfinished restore or recovery, which is given up
                      safe_guard    the sidecar's note of the namespace that the volume belongs to

                    Exits with 1 if there is nothing to move. If it is interrupted, run it again.\
                    """)
                .flags(
                        Directories.DATA_DIR,
                        Flag.string("wal-dir", "with member: its WAL directory, if not the default")
                                .offeringDirectories())
                .requires("data-dir")
                .exactly(1)
                .word(WORDS)
                .runs(call -> new SetAsideCommand(call).run());
    }

    private void run() throws CommandFailure {
        DataPart part = Stream.of(DataPart.values())
                .filter(each -> each.word().equals(call.arguments().getFirst()))
                .findFirst()
                .orElseThrow();
        try {
            Path path = part.in(DISK, dataDir);
            if (part != DataPart.MEMBER && Files.notExists(path)) throw Directories.missing(path);
            switch (part) {
                case MEMBER -> moveMember(path);
                case GUARD, REJOIN -> {
                    files.checkMovable(); // a member would write the file again
                    move(path);
                }
                case RESTORE_WORK -> moveRestore(path);
                case SAFE_GUARD -> move(path);
            }
        } catch (IOException failed) {
            throw Directories.failure(failed);
        }
    }

    private void move(Path path) throws IOException {
        report(path, files.setAside(path, now));
    }

    private void moveRestore(Path work) throws IOException {
        DataDirectory directory = new DataDirectory(dataDir);
        boolean leavesNoData = directory.isRestoreUnfinished();
        try (Closeable _ = directory.lockWork()) {
            Owner.of(work).adopt(directory.workLock());
            move(work);
        }
        if (leavesNoData)
            call.out().line("There is no " + dataDir.resolve(DataLayout.MEMBER) + ", so a member starts empty.");
    }

    private void moveMember(Path member) throws IOException, CommandFailure {
        files.checkMovable();
        Path wal = separateLog(member);
        boolean hasMember = !Files.notExists(member, LinkOption.NOFOLLOW_LINKS);
        if (!hasMember && (wal == null || !hasQuarantine())) throw Directories.missing(member);
        if (hasMember && !isMember(member)) {
            throw CommandFailure.of(1, member + " has neither a folder snap nor a folder wal: check --data-dir");
        }
        MemberFiles all = new MemberFiles(DISK, dataDir, wal);
        all.checkMovable();
        boolean lacksLog = wal == null && new DataDirectory(dataDir).lacksLog();
        if (hasMember) {
            Owner owner = Owner.of(Files.exists(member) ? member : dataDir);
            Path quarantine = files.setAside(now);
            if (quarantine == null) throw Directories.missing(member);
            owner.adopt(quarantine);
            report(member, quarantine.resolve(DataLayout.MEMBER));
        }
        if (wal != null) moveLog(all, wal);
        if (lacksLog) call.out().line("No log was found. If the member has a --wal-dir, run this again with that.");
    }

    /** Whether an earlier run may have moved the member's data, and not yet its log. */
    private boolean hasQuarantine() throws IOException {
        return DISK.isDirectory(dataDir)
                && DISK.list(dataDir).stream().anyMatch(name -> name.startsWith(MemberFiles.QUARANTINE));
    }

    /** A first start that failed may have left it empty, and it may be a link that leads nowhere. */
    private static boolean isMember(Path member) throws IOException {
        if (Files.notExists(member)) return true;
        List<String> names = DISK.list(member);
        return names.isEmpty() || names.contains("snap") || names.contains("wal");
    }

    /** The {@code --wal-dir} if it has log segments and does not move with the rest. No other directory is touched. */
    private @Nullable Path separateLog(Path member) throws IOException, CommandFailure {
        String given = call.flags().string("wal-dir");
        Path wal = call.console().file(given).toAbsolutePath();
        if (given.isEmpty() || wal.normalize().startsWith(member.normalize()) || Files.notExists(wal)) return null;
        List<String> segments =
                DISK.list(wal).stream().filter(name -> name.endsWith(".wal")).toList();
        if (segments.isEmpty()) return null;
        try (DiskFile newest = DISK.open(wal.resolve(segments.getLast()), Disk.Open.WRITE)) {
            if (newest.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)) return wal;
        }
        throw CommandFailure.of(1, "a member is running on " + wal + ": check --wal-dir, or stop it first");
    }

    /** Leaves an empty directory, since root can rename one that the member could not make again. */
    private void moveLog(MemberFiles all, Path wal) throws IOException {
        Owner owner = Owner.of(wal);
        Path aside = all.setLogAside(now);
        owner.adopt(aside);
        if (Files.notExists(wal)) {
            DISK.createDirectories(wal);
            owner.adopt(wal);
            DISK.syncDirectory(wal.resolveSibling(""));
        }
        report(wal, aside);
    }

    private void report(Path from, Path to) {
        call.out().line("Moved " + from + " to " + to + ".");
    }
}
