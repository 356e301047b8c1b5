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
import io.binnacle.objects.sim.FaultyStore;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.restore.RestoreProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a store that loses no record, so that the replay's file becomes the member's database. */
final class ReusedFileTest {
    private static final int LAST = 1000;

    private final Site site;
    private final Path replay;
    private final FaultyStore store;

    ReusedFileTest(@TempDir Path temp) throws IOException {
        site = new Site(temp);
        replay = temp.resolve("replay");
        store = new FaultyStore(site.store());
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
                History.inTrunk(archive, 1, ""),
                new BaseFile(base, false, LAST - 1, history.now, false),
                Observation.NONE);
        history.delta(archive, LAST, LAST);
    }

    @Test
    void aRestoreThatIsKilledAfterChangingTheFileGoesOnFromTheReplayAndLeavesTheMemberItsOnlyName() throws IOException {
        Restore killed = site.restore(store, replay, 5000, progress -> {
            if (progress.phase() == RestoreProgress.Phase.INSTALLING) throw new CancellationException();
        });
        assertThatThrownBy(killed::latest).isInstanceOf(CancellationException.class);
        Path staged = site.database("d/" + DataLayout.RESTORE_WORK);
        assertThat(Files.getAttribute(staged, "unix:nlink")).isEqualTo(2);

        store.inject(FaultyStore.Fault.AWAY, name -> name.contains("Full-") || name.contains("Incr-"), 100);
        assertThat(site.restore(store, replay, 0, _ -> {})
                        .latest()
                        .orElseThrow()
                        .startRevision())
                .isEqualTo(LAST);

        Path installed = site.database("d");
        assertThat(Files.getAttribute(installed, "unix:nlink")).isEqualTo(1);
        assertThat(replay).isEmptyDirectory();
        try (Database database = Database.open(installed)) {
            assertThat(database.check()).isEmpty();
            assertThat(database.facts().compactRevision()).isNegative();
        }
    }
}
