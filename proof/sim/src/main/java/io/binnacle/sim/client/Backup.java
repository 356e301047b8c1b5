package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.RestoredMember;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * A snapshot that a client has saved. Its digest matches, and its database opens.
 *
 * @param database its bytes without the digest
 * @param hash the hash of its keys, as a member would report it
 */
public record Backup(Bytes database, HashKVResponse hash) {

    private static final long TIMEOUT_NANOS = 6_000_000_000L;
    private static final int DIGEST_BYTES = 32;
    private static final int SECTOR_BYTES = 512;

    /** Downloads a snapshot, with pauses. Exactly one of the callbacks runs. */
    public static void save(World world, Host host, ClientLink link, Consumer<Backup> then, Runnable otherwise) {
        SplittableRandom random = world.stream("download-" + world.now());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ToLongFunction<Bytes> each = message -> {
            bytes.writeBytes(
                    Replies.parse(message, SnapshotResponse.parser()).getBlob().toByteArray());
            return random.nextInt(10) == 0 ? random.nextLong(30_000_000L) : 0;
        };
        var request = SnapshotRequest.getDefaultInstance();
        new Caller(world).stream(host, link, Rpc.snapshot().path(), request, TIMEOUT_NANOS, each, status -> {
            if (status.ok()) {
                then.accept(of(bytes.toByteArray()));
            } else {
                otherwise.run();
            }
        });
    }

    static Backup of(byte[] saved) {
        int length = saved.length - DIGEST_BYTES;
        if (length <= 0 || length % SECTOR_BYTES != 0) {
            throw new Violation(
                    "snapshot",
                    "a snapshot stream completed with OK after " + saved.length + " bytes, without its digest");
        }
        Bytes database = Bytes.of(saved).slice(0, length);
        try {
            byte[] digest = Digests.sha256().digest(database.toByteArray());
            if (!Arrays.equals(digest, Arrays.copyOfRange(saved, length, saved.length))) {
                throw new Violation("snapshot", "a saved snapshot does not match its digest");
            }
            SimDisk disk = new SimDisk(new SplittableRandom(1));
            write(disk, database);
            return new Backup(database, hash(disk));
        } catch (IOException | UncheckedIOException | BoltException | IllegalStateException unusable) {
            throw new Violation("snapshot", "a saved snapshot cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    /** Its last revision. */
    public long revision() {
        return hash.getHashRevision();
    }

    /** Writes the data directory of one founder of a new cluster, in the steps of {@code etcdutl snapshot restore}. */
    public void restore(SimDisk disk, String name, Map<String, List<String>> founders, String token, long term) {
        List<String> listed = new ArrayList<>();
        founders.forEach((each, urls) -> urls.forEach(url -> listed.add(each + "=" + url)));
        try {
            RestoredMember member = new RestoredMember(InitialCluster.of(String.join(",", listed), token));
            write(disk, database);
            try (BoltFile file = BoltFile.open(disk, Host.DATABASE, BoltOptions.defaults())) {
                BoltWriter writer = file.begin();
                RestoredMember.removeMembers(writer);
                member.addMembers(writer);
                member.setIndex(writer);
                writer.commit();
            }
            member.writeLog(disk, name, term, Host.LOG, Host.DATA.resolve(DataLayout.SNAP));
            for (Path above = Host.DATABASE.getParent(); above != null; above = above.getParent())
                disk.syncDirectory(above);
        } catch (IOException | CommandFailure failed) {
            throw new IllegalStateException("a restore has failed on a sound disk", failed);
        }
    }

    private static void write(SimDisk disk, Bytes database) throws IOException {
        disk.createDirectories(Host.DATA.resolve(DataLayout.SNAP));
        try (DiskFile file = disk.open(Host.DATABASE, Disk.Open.CREATE_NEW)) {
            file.write(0, database.asByteBuffer());
            file.sync();
        }
    }

    /** The hash of the keys in the database on a disk that no process uses. */
    public static HashKVResponse hash(SimDisk disk) {
        // nothing is written
        BackendConfig config =
                BackendConfig.defaults(() -> {}, () -> {}, _ -> {}).withInitialMapBytes(0);
        try (BoltBackend backend =
                BoltBackend.open(disk, Host.DATABASE, config, new SimClock(new SimTime(), 0), () -> {})) {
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
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while nobody else holds the file", interrupted);
        }
    }
}
