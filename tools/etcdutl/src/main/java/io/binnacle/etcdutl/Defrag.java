package io.binnacle.etcdutl;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;
import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * {@code defrag}: rewrites a stopped member's database to a new file next to the old one, then replaces the old one.
 */
final class Defrag {
    /** A transaction on the new file is committed after this many pairs or bytes, since it is held in memory. */
    private static final int PAIRS_MAX = 10_000;

    private static final long BYTES_MAX = 16L << 20;
    /** The same page fill factor as in etcd, since little will be inserted between old revisions. */
    private static final double FILL = 0.9;

    private Defrag() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        String dir = call.flags().string("data-dir");
        String name = dir + "/" + DataLayout.DATABASE;
        Path path = call.console().file(name);
        UtlLog log = new UtlLog(call.err(), "backend/defrag");
        if (!Files.exists(path)) {
            throw CommandFailure.of(
                    1, "Failed to defragment etcd data[" + dir + "] (stat " + name + ": no such file or directory)");
        }
        long began = System.nanoTime();
        Path scratch = path.resolveSibling("db.tmp." + ProcessHandle.current().pid());
        try (BoltFile file = Database.open(call, path, name, false, log)) {
            long size = file.sizeBytes();
            long inUse = file.sizeInUseBytes();
            log.with("path", name)
                    .with("current-db-size-bytes", size)
                    .with("current-db-size", HumanBytes.format(size))
                    .with("current-db-size-in-use-bytes", inUse)
                    .with("current-db-size-in-use", HumanBytes.format(inUse))
                    .info("defragmenting");
            ProgressBar progress = new ProgressBar(call, "defragmenting", inUse);
            long[] after = rewrite(file, scratch, progress);
            inherit(path, scratch);
            SystemDisk disk = new SystemDisk();
            disk.rename(scratch, path);
            disk.syncDirectory(Objects.requireNonNull(path.getParent()));
            progress.end();
            log.with("path", name)
                    .with("current-db-size-bytes-diff", after[0] - size)
                    .with("current-db-size-bytes", after[0])
                    .with("current-db-size", HumanBytes.format(after[0]))
                    .with("current-db-size-in-use-bytes-diff", after[1] - inUse)
                    .with("current-db-size-in-use-bytes", after[1])
                    .with("current-db-size-in-use", HumanBytes.format(after[1]))
                    .with("took", GoDuration.format(System.nanoTime() - began))
                    .info("finished defragmenting directory");
        } catch (IOException | BoltException e) {
            throw CommandFailure.of(1, "Failed to defragment etcd data[" + dir + "] (" + e.getMessage() + ")");
        } finally {
            deleteQuietly(scratch);
        }
    }

    /**
     * Gives the new file the old file's ownership, since root may be defragmenting for a member that runs as another
     * user.
     */
    private static void inherit(Path old, Path made) throws IOException {
        // mode last: changing the owner clears some bits
        for (String attribute : new String[] {"unix:uid", "unix:gid", "unix:mode"}) {
            Object value = Files.getAttribute(old, attribute);
            if (!value.equals(Files.getAttribute(made, attribute))) Files.setAttribute(made, attribute, value);
        }
    }

    /** Copies all pairs and returns the new file's total and in-use sizes. */
    private static long[] rewrite(BoltFile from, Path scratch, ProgressBar progress) throws IOException {
        Files.deleteIfExists(scratch); // left by a killed process with the same id
        BoltOptions options = BoltOptions.defaults()
                .withPageSize(from.pageSize())
                .withFillPercent(FILL)
                .withNoSync(true);
        try (BoltFile to = BoltFile.open(new SystemDisk(), scratch, options);
                BoltSnapshot snapshot = from.snapshot()) {
            for (Bytes bucket : snapshot.bucketNames()) {
                copy(Objects.requireNonNull(snapshot.bucket(bucket)), to, bucket, progress);
            }
        }
        try (var synced = new SystemDisk().open(scratch, io.binnacle.io.Disk.Open.WRITE)) {
            synced.sync();
        }
        try (BoltFile made = BoltFile.open(new SystemDisk(), scratch, options)) {
            return new long[] {made.sizeBytes(), made.sizeInUseBytes()};
        }
    }

    private static void copy(BoltBucket bucket, BoltFile to, Bytes name, ProgressBar progress) {
        BoltWriter writer = to.begin();
        try {
            writer.createBucket(name);
            writer.fillPercent(name, FILL);
            BoltCursor cursor = bucket.cursor();
            int pairs = 0;
            long bytes = 0;
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                Bytes key = cursor.key();
                Bytes value = cursor.value();
                writer.put(name, key, value);
                pairs++;
                bytes += key.length() + value.length();
                if (pairs >= PAIRS_MAX || bytes >= BYTES_MAX) {
                    writer.commit();
                    progress.add(bytes);
                    writer = to.begin();
                    writer.fillPercent(name, FILL);
                    pairs = 0;
                    bytes = 0;
                }
            }
            writer.commit();
            progress.add(bytes);
        } finally {
            writer.close();
        }
    }

    private static void deleteQuietly(Path scratch) {
        try {
            Files.deleteIfExists(scratch);
        } catch (IOException e) {
            return; // a member removes it by name at its next start
        }
    }
}
