package io.binnacle.etcdutl;

import io.binnacle.base.FileFault;
import io.binnacle.base.Volumes;
import io.binnacle.base.text.GoQuote;
import io.binnacle.bolt.BoltException;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;
import io.binnacle.command.WriteOut;
import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.InitialCluster;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code snapshot restore}: creates a new member's data directory from a snapshot. A failed restore leaves nothing
 * behind.
 */
final class SnapshotRestore {
    private static final int BAD_ARGUMENTS = 128;

    private final Invocation call;
    private final FlagValues flags;
    private final UtlLog log;
    private final List<Path> made = new ArrayList<>();
    /** The log's directory, if it was there before and empty. */
    private @Nullable Path logVolume;

    private SnapshotRestore(Invocation call) {
        this.call = call;
        this.flags = call.flags();
        this.log = new UtlLog(call.err(), "etcdutl/snapshot");
    }

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        new SnapshotRestore(call).run();
    }

    private void run() throws CommandFailure, InterruptedException {
        if (call.arguments().size() != 1) {
            throw CommandFailure.of(BAD_ARGUMENTS, "snapshot restore requires exactly one argument");
        }
        WriteOut.of(call);
        long bump = flags.number("bump-revision");
        if (bump != 0 != flags.bool("mark-compacted")) {
            throw CommandFailure.of(BAD_ARGUMENTS, "--mark-compacted required if --revision-bump > 0");
        }
        String name = flags.string("name");
        InitialCluster cluster = InitialCluster.of(
                flags.string("initial-cluster"),
                flags.string("initial-cluster-token"),
                name,
                flags.string("initial-advertise-peer-urls"));
        String dataDir = flags.string("data-dir").isEmpty() ? name + ".etcd" : flags.string("data-dir");
        String walDir = flags.string("wal-dir").isEmpty() ? joined(dataDir, DataLayout.WAL) : flags.string("wal-dir");
        checkAbsent(dataDir, walDir);
        String source = call.arguments().getFirst();
        UtlLog ofRestore = log.with("path", source)
                .with("wal-dir", walDir)
                .with("data-dir", dataDir)
                .with("snap-dir", joined(dataDir, DataLayout.SNAP))
                .with(
                        "initial-memory-map-size",
                        new BigInteger(Long.toUnsignedString(flags.number("initial-memory-map-size"))));
        ofRestore.info("restoring snapshot");
        boolean done = false;
        try {
            restore(source, dataDir, walDir, cluster, bump);
            done = true;
        } catch (FileSystemException e) {
            throw CommandFailure.of(1, e.getFile() + ": " + e.getReason());
        } catch (IOException | BoltException e) {
            throw CommandFailure.of(1, reason(dataDir, String.valueOf(e.getMessage())));
        } finally {
            if (!done) removeMade();
        }
        ofRestore.info("restored snapshot");
    }

    /** Adds the path to the OS's disk-full message, which does not name a file. */
    private static String reason(String dataDir, String message) {
        return message.endsWith("No space left on device") ? "write " + dataDir + ": no space left on device" : message;
    }

    private static String joined(String directory, String rest) {
        String base = directory.endsWith("/") ? directory.substring(0, directory.length() - 1) : directory;
        return base.equals(".") ? rest : base + "/" + rest;
    }

    private void checkAbsent(String dataDir, String walDir) throws CommandFailure {
        Path data = call.console().file(dataDir);
        try {
            if (Files.exists(data) && !Volumes.isEmpty(data)) throw notEmpty(dataDir);
        } catch (IOException e) {
            throw notEmpty(dataDir);
        }
        Path wal = call.console().file(walDir);
        String exists = "wal-dir " + GoQuote.quote(walDir) + " exists";
        try {
            if (Files.exists(wal) && !(Volumes.isFixed(wal) && Volumes.isEmpty(wal))) {
                throw CommandFailure.of(1, exists);
            }
        } catch (IOException e) {
            throw CommandFailure.of(1, exists + " and could not be read: " + FileFault.reason(e));
        }
    }

    private static CommandFailure notEmpty(String dataDir) {
        return CommandFailure.of(1, "data-dir " + GoQuote.quote(dataDir) + " not empty or could not be read");
    }

    private void restore(String source, String dataDir, String walDir, InitialCluster cluster, long bump)
            throws IOException, CommandFailure, InterruptedException {
        try (SnapshotFile file = SnapshotFile.open(call, source)) {
            file.check(flags.bool("skip-hash-check"));
            SystemDisk disk = new SystemDisk();
            Path wal = call.console().file(walDir).toAbsolutePath();
            boolean walExisted = Files.exists(wal);
            Path snap = directory(disk, call.console().file(joined(dataDir, DataLayout.SNAP)));
            Path db = call.console().file(joined(dataDir, DataLayout.DATABASE));
            ProgressBar progress = new ProgressBar(call, "restoring", file.contentBytes());
            file.copyTo(disk, db, flags.bool("skip-hash-check"), progress);
            progress.end();
            if (walExisted) {
                logVolume = wal;
            } else {
                directory(disk, Objects.requireNonNull(wal.getParent()));
                made.add(wal.resolveSibling(wal.getFileName() + ".tmp"));
            }
            made.add(wal);
            new RestoreSteps(call, log, db, cluster).run(disk, wal, snap, bump);
        }
    }

    /** Creates a directory and its parents, and records the topmost one that did not already exist. */
    private Path directory(SystemDisk disk, Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        Path top = null;
        for (Path at = absolute; at != null && !Files.exists(at); at = at.getParent()) top = at;
        if (top != null) made.add(top);
        disk.createDirectories(absolute);
        return absolute;
    }

    private void removeMade() {
        SystemDisk disk = new SystemDisk();
        for (Path path : made) {
            try {
                if (path.equals(logVolume)) {
                    for (String name : disk.list(path)) {
                        if (name.endsWith(".wal") || name.endsWith(".tmp")) disk.delete(path.resolve(name));
                    }
                } else {
                    disk.deleteTree(path);
                }
            } catch (IOException e) {
                call.err().line("could not remove " + path + ": " + e.getMessage());
            }
        }
    }
}
