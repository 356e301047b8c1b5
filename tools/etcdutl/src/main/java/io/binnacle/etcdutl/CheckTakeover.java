package io.binnacle.etcdutl;

import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.base.Bytes;
import io.binnacle.base.PatchReleases;
import io.binnacle.base.json.Json;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code check takeover}: checks whether Binnacle can take over a stopped member's data directory, and lists any
 * obstacles. Changes nothing.
 */
public final class CheckTakeover {

    private CheckTakeover() {}

    /** Runs the check, for a command that has the flags {@code data-dir}, {@code wal-dir} and {@code timeout}. */
    public static void run(Invocation call) throws CommandFailure, InterruptedException {
        String dir = call.flags().string("data-dir");
        String name = dir + "/" + DataLayout.DATABASE;
        Path path = Database.existing(call, name);
        List<String> found = new ArrayList<>();
        StorageVersion version = null;
        long applied = 0;
        try (BoltFile file = Database.open(call, path, name, true, new UtlLog(call.err(), "etcdutl/takeover"));
                BoltSnapshot snapshot = file.snapshot()) {
            BoltBucket meta = snapshot.bucket(Bucket.META.bucketName());
            applied = meta == null ? 0 : MetaKeys.number(meta.get(MetaKeys.CONSISTENT_INDEX));
            version = StorageVersion.of(snapshot);
            if (version == null) {
                found.add(
                        "the database has no term, so etcd 3.4 or older wrote it last: start the member once with etcd"
                                + " 3.5");
            } else if (version.compareTo(StorageVersion.NEWEST) > 0) {
                found.add("the database has version " + version.shown() + ", newer than "
                        + StorageVersion.NEWEST.shown());
            }
            BoltBucket alarms = snapshot.bucket(Bucket.ALARM.bucketName());
            if (alarms != null && alarms.cursor().first()) {
                found.add("an alarm is active: fix the cause and disarm it while the member is running");
            }
        } catch (BoltException damaged) {
            found.add("the database cannot be read: " + damaged.getMessage());
        }
        String walDir = call.flags().string("wal-dir");
        Path wal = call.console().file(walDir.isEmpty() ? dir + "/" + DataLayout.WAL : walDir);
        checkLog(wal, applied, name, found);
        checkV2Store(call.console().file(dir + "/" + DataLayout.SNAP), found);
        found.forEach(obstacle -> call.out().line("blocker: " + obstacle));
        if (!found.isEmpty() || version == null) throw CommandFailure.silent(1);
        call.out()
                .line("this directory can be taken over: storage version " + version.shown() + ", applied up to index "
                        + applied);
        call.out()
                .line("the other members should run etcd 3." + version.minor() + "."
                        + PatchReleases.firstAlike(version.minor())
                        + " or later; binnacle check takeover verifies that");
    }

    /** Looks for client keys in the v2 store of the newest snapshot, where they live under {@code /1}. */
    private static void checkV2Store(Path directory, List<String> found) {
        SnapFiles files = new SnapFiles(new SystemDisk(), directory);
        try {
            List<String> names = files.names();
            Bytes store = names.isEmpty() ? null : files.read(names.getFirst()).data();
            if (store == null || store.isEmpty()) return;
            if (Json.parse(store)
                    .get("Root")
                    .get("Children")
                    .get("1")
                    .get("Children")
                    .fields()
                    .isEmpty()) {
                return;
            }
            found.add("the v2 store holds keys, which would be lost: move them to v3 and delete them");
        } catch (IOException unreadable) {
            found.add("the newest snapshot cannot be read: " + unreadable.getMessage());
        }
    }

    /** The log must cover everything in the database, or indexes would be assigned twice. */
    private static void checkLog(Path wal, long applied, String db, List<String> found) {
        SystemDisk disk = new SystemDisk();
        try {
            long last = WalReading.readOnly(disk, wal, WalReading.newestSnapshot(disk, wal), WalReading::outline)
                    .lastIndex();
            if (last >= applied) return;
            found.add("the log ends at index " + last + " and the database at " + applied
                    + ": start the member once in its cluster with the etcd that wrote them; if this is a "
                    + "copy of a running member, create a new cluster with etcdutl snapshot restore "
                    + "--skip-hash-check --data-dir NEW_DIRECTORY " + db);
        } catch (IOException unreadable) {
            found.add("the log cannot be read: " + unreadable.getMessage());
        }
    }
}
