package io.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Interleavings;
import io.binnacle.base.Interleavings.Race;
import io.binnacle.base.Interleavings.Step;
import io.binnacle.base.RaceTest;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.sim.SimDisk;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * A reader pins a state of the file while the committer replaces it. The pages of a pinned state are not reused, and
 * the file is closed with its last pin, neither before nor never.
 */
@RaceTest
class FilePinRaceTest {

    private static final Bytes BUCKET = Bucket.KEY.bucketName();
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Set<String> COUNTING =
            Set.of(BoltFile.class.getName(), BoltSnapshot.class.getName(), BoltWriter.class.getName());

    /** A file whose only value names the transaction that wrote it. */
    private static final class Database {
        private final SimDisk disk = new SimDisk(new Random(1));
        final BoltFile file = open();

        Database() {
            commit();
        }

        private BoltFile open() {
            return BoltFile.open(disk, Path.of("/db"), BoltOptions.defaults().withPageSize(1024));
        }

        void commit() {
            BoltWriter writer = file.beginBesideReaders();
            writer.createBucket(BUCKET);
            writer.put(BUCKET, KEY, value(file.txid() + 1));
            writer.commit();
        }

        void isUnlocked() {
            assertThatCode(() -> open().close()).as("the file is closed").doesNotThrowAnyException();
        }
    }

    /** Long enough to give the bucket a page of its own. */
    private static Bytes value(long txid) {
        byte[] bytes = new byte[400];
        Arrays.fill(bytes, (byte) txid);
        return Bytes.of(bytes);
    }

    private static void read(BoltSnapshot state) {
        Bytes found = Check.present(state.bucket(BUCKET)).get(KEY);
        Check.that(Objects.equals(found, value(state.txid())), "the pages of a pinned state were reused");
    }

    private static Step reader(FilePin pin) {
        return () -> {
            if (!pin.acquire()) return;
            read(pin.snapshot());
            pin.release();
        };
    }

    private static void explore(int schedules, Callable<Race> setUp) throws Exception {
        Interleavings.explore(
                schedules, name -> name.startsWith("io.binnacle.bolt.") && !COUNTING.contains(name), setUp);
    }

    @Test
    void aPinThatIsAcquiredAsItIsReplacedKeepsItsPages() throws Exception {
        explore(500, () -> {
            Database database = new Database();
            Generation generation = new Generation(database.file);
            FilePin old = generation.pin();
            database.commit();
            Step committer = () -> {
                old.release();
                database.commit();
            };
            return new Race(List.of(committer, reader(old)), () -> {
                assertThat(generation.pins()).isZero();
                generation.leave();
                database.isUnlocked();
            });
        });
    }

    @Test
    void aSnapshotThatIsTakenDuringCommitsKeepsItsPages() throws Exception {
        explore(500, () -> {
            Database database = new Database();
            Step committer = () -> {
                database.commit();
                database.commit();
            };
            Step reader = () -> {
                try (BoltSnapshot state = database.file.snapshot()) {
                    read(state);
                }
            };
            return new Race(List.of(committer, reader), () -> {
                database.file.close();
                database.isUnlocked();
            });
        });
    }

    @Test
    void aReplacedFileIsClosedWithItsLastReader() throws Exception {
        explore(500, () -> {
            Database database = new Database();
            Generation generation = new Generation(database.file);
            FilePin pin = generation.pin();
            Step backend = () -> {
                pin.release();
                generation.leave();
            };
            return new Race(List.of(backend, reader(pin)), database::isUnlocked);
        });
    }
}
