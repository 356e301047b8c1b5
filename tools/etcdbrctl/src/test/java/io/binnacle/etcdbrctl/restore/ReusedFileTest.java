package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.BaseFile;
import io.binnacle.archive.History;
import io.binnacle.archive.journal.Observation;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import io.binnacle.objects.FolderStore;
import io.binnacle.objects.sim.FaultyStore;
import io.binnacle.restore.Database;
import io.binnacle.restore.Once;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.RestoreProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a store that loses no record, so that the replay's file becomes the member's database. */
final class ReusedFileTest {
    private static final int LAST = 1000;

    private final Path data;
    private final Path replay;
    private final FaultyStore store;

    ReusedFileTest(@TempDir Path temp) throws IOException {
        data = temp.resolve("data");
        replay = temp.resolve("replay");
        store = new FaultyStore(new FolderStore(temp.resolve("store")));
        Path base = temp.resolve("base");
        try (BoltFile file = BoltFile.open(SystemDisk.unsynced(), base, BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            for (Bucket bucket : Bucket.values()) writer.createBucket(bucket.bucketName());
            for (long revision = 2; revision < LAST; revision++) {
                KeyValue pair =
                        new KeyValue(Bytes.utf8("k" + revision), revision, revision, 1, Bytes.of(new byte[4096]), 0);
                writer.put(Bucket.KEY.bucketName(), RevisionKey.put(revision, 0), pair.encoded());
            }
            writer.commit();
        }
        History history = new History(temp);
        Archive archive = history.open(store);
        archive.beginTimeline(
                History.inTrunk(0, 1, ""), new BaseFile(base, false, LAST - 1, history.now, false), Observation.NONE);
        history.delta(archive, LAST, LAST);
    }

    private Restore restore(long bump, Consumer<RestoreProgress> listener) {
        RestoreSettings settings = new RestoreSettings(
                data,
                null,
                "a",
                "a=http://127.0.0.1:1",
                "token",
                "http://127.0.0.1:1",
                replay,
                2,
                false,
                0,
                new RestoreSettings.Bump.By(bump),
                new LeasePolicy(false, 60),
                Once.NONE,
                RestoreSettings.Claim.DESCENDS);
        return new Restore(
                new Archive(store, Archive.Settings.plain()), settings, new RestoreProgress(listener), _ -> {});
    }

    @Test
    void aRestoreThatIsKilledAfterChangingTheFileGoesOnFromTheReplayAndLeavesTheMemberItsOnlyName() throws IOException {
        Restore killed = restore(5000, progress -> {
            if (progress.phase() == RestoreProgress.Phase.INSTALLING) throw new CancellationException();
        });
        assertThatThrownBy(killed::latest).isInstanceOf(CancellationException.class);
        Path staged = data.resolve(DataLayout.RESTORE_WORK).resolve(DataLayout.DATABASE);
        assertThat(Files.getAttribute(staged, "unix:nlink")).isEqualTo(2);

        store.inject(FaultyStore.Fault.AWAY, name -> name.contains("Full-") || name.contains("Incr-"), 100);
        assertThat(restore(0, _ -> {}).latest().orElseThrow().startRevision()).isEqualTo(LAST);

        Path installed = data.resolve(DataLayout.DATABASE);
        assertThat(Files.getAttribute(installed, "unix:nlink")).isEqualTo(1);
        assertThat(replay).isEmptyDirectory();
        try (Database database = Database.open(installed)) {
            assertThat(database.check()).isEmpty();
            assertThat(database.facts().compactRevision()).isNegative();
        }
    }
}
