package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltException;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Verifies a snapshot saved by a client: the digest must match, and the database must open and hold the keys of its
 * revision.
 */
final class SavedDatabase {

    private static final int DIGEST_BYTES = 32;
    private static final int SECTOR_BYTES = 512;
    private static final Path PATH = Path.of("/db");

    private SavedDatabase() {}

    /** The hash of its keys, as a member would report it. */
    static HashKVResponse hash(byte[] saved) {
        int length = saved.length - DIGEST_BYTES;
        if (length <= 0 || length % SECTOR_BYTES != 0) {
            throw new Violation(
                    "snapshot",
                    "a snapshot stream completed with OK after " + saved.length + " bytes, without its digest");
        }
        Bytes database = Bytes.of(saved).slice(0, length);
        if (!Arrays.equals(sha256(database.toByteArray()), Arrays.copyOfRange(saved, length, saved.length))) {
            throw new Violation("snapshot", "a saved snapshot does not match its digest");
        }
        try {
            return hash(onDisk(database));
        } catch (IOException | BoltException | IllegalStateException unusable) {
            throw new Violation("snapshot", "a saved snapshot cannot be used: " + unusable.getMessage(), unusable);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while nobody else holds the file", interrupted);
        }
    }

    private static SimDisk onDisk(Bytes database) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        try (DiskFile file = disk.open(PATH, Disk.Open.CREATE_NEW)) {
            file.write(0, database.asByteBuffer());
        }
        return disk;
    }

    private static HashKVResponse hash(SimDisk disk) throws IOException, InterruptedException {
        // nothing is written
        BackendConfig config =
                BackendConfig.defaults(() -> {}, () -> {}, _ -> {}).withFile(0, false);
        try (BoltBackend backend = BoltBackend.open(disk, PATH, config, new SimClock(new SimTime(), 0), () -> {})) {
            MvccStore store = MvccStore.restore(backend, MvccConfig.DEFAULT, (_, _) -> {});
            MvccView view = store.view();
            try {
                return switch (store.hash(view, 0)) {
                    case HashAnswer.Hash(int hash, long revision, long compacted, long _) ->
                        HashKVResponse.newBuilder()
                                .setHash(hash)
                                .setHashRevision(revision)
                                .setCompactRevision(compacted)
                                .build();
                    case HashAnswer.Refused(var why) ->
                        throw new IllegalStateException("no hash of the newest revision: " + why);
                };
            } finally {
                view.release();
            }
        }
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this JDK has no SHA-256", missing);
        }
    }
}
