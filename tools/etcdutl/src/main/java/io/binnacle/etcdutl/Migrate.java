package io.binnacle.etcdutl;

import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.io.DataLayout;
import java.io.IOException;
import java.nio.file.Path;

/** {@code migrate}: converts a stopped member's database to another minor version's format, one version at a time. */
final class Migrate {
    private static final int BAD_ARGUMENTS = 128;

    private Migrate() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        StorageVersion target = target(call.flags().string("target-version"));
        String dir = call.flags().string("data-dir");
        String name = dir + "/" + DataLayout.DATABASE;
        Path path = Database.existing(call, name);
        UtlLog log = new UtlLog(call.err(), "etcdutl/migrate");
        try (BoltFile file = Database.open(call, path, name, false, log)) {
            StorageVersion current;
            try (BoltSnapshot snapshot = file.snapshot()) {
                current = StorageVersion.of(snapshot);
            }
            if (current == null) {
                log.line(
                        "error",
                        "failed to detect storage version. Please make sure you are using data dir from etcd v3.5 and"
                                + " older");
                throw CommandFailure.of(1, "missing term information");
            }
            if (current.equals(target)) {
                log.info("storage version up-to-date", "storage-version", target.shown());
                return;
            }
            try {
                checkPlan(target);
                checkPlan(current);
                if (target.compareTo(current) < 0) checkLog(call.console().file(dir + "/" + DataLayout.WAL), target);
                move(file, current, target, log);
            } catch (CommandFailure failed) {
                if (!call.flags().bool("force")) throw failed;
                log.info("normal migrate failed, trying with force", "error", String.valueOf(failed.getMessage()));
                force(file, target, log);
            }
        } catch (BoltException | IOException e) {
            throw CommandFailure.of(1, name + ": " + e.getMessage());
        }
    }

    private static StorageVersion target(String text) throws CommandFailure {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 2) {
            throw CommandFailure.of(
                    BAD_ARGUMENTS, "wrong target version format, expected \"X.Y\", got \"" + text + "\"");
        }
        try {
            StorageVersion version =
                    new StorageVersion(GoNumbers.parseInt(parts[0], 10), GoNumbers.parseInt(parts[1], 10));
            if (version.compareTo(StorageVersion.UNSTORED) < 0) {
                throw CommandFailure.of(
                        BAD_ARGUMENTS, "target version \"" + version.shown() + "\" not supported. Minimal \"3.5\"");
            }
            return version;
        } catch (GoNumbers.Malformed e) {
            throw CommandFailure.of(BAD_ARGUMENTS, "failed to parse target version: " + e.getMessage());
        }
    }

    private static void checkPlan(StorageVersion version) throws CommandFailure {
        if (version.compareTo(StorageVersion.UNSTORED) < 0 || version.compareTo(StorageVersion.NEWEST) > 0) {
            throw CommandFailure.of(
                    1, "cannot create migration plan: version \"" + version.stored() + "\" is not supported");
        }
    }

    /** Rejects a downgrade if the log contains entries that the older version does not understand. */
    private static void checkLog(Path wal, StorageVersion target) throws CommandFailure, IOException {
        StorageVersion needed = LogVersion.of(wal);
        if (target.compareTo(needed) < 0) {
            throw CommandFailure.of(
                    1,
                    "cannot downgrade storage, WAL contains newer entries, as the target version (" + target.stored()
                            + ") is lower than the version (" + needed.stored() + ") detected from WAL logs");
        }
    }

    private static void move(BoltFile file, StorageVersion from, StorageVersion to, UtlLog log) {
        int step = from.compareTo(to) < 0 ? 1 : -1;
        for (long minor = from.minor() + step; minor != to.minor() + step; minor += step) {
            StorageVersion version = new StorageVersion(to.major(), minor);
            store(file, version);
            log.info("updated storage version", "new-storage-version", version.stored());
        }
    }

    private static void force(BoltFile file, StorageVersion target, UtlLog log) {
        store(file, target);
        if (target.compareTo(StorageVersion.UNSTORED) > 0) {
            log.line("warn", "forcefully set storage version", "storage-version", target.shown());
        } else {
            log.line("warn", "forcefully cleared storage version");
        }
    }

    private static void store(BoltFile file, StorageVersion version) {
        try (BoltWriter writer = file.begin()) {
            writer.createBucket(Bucket.META.bucketName());
            if (version.compareTo(StorageVersion.UNSTORED) > 0) {
                writer.put(Bucket.META.bucketName(), MetaKeys.STORAGE_VERSION, Bytes.utf8(version.stored()));
            } else {
                writer.delete(Bucket.META.bucketName(), MetaKeys.STORAGE_VERSION);
            }
            writer.commit();
        }
    }
}
