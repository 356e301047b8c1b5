package io.binnacle.member.replication.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.health.Reopening;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests reading databases ahead of time, before it is known whether they will be installed. Background work runs only
 * when the test triggers it.
 */
class EarlyReadingTest {

    private final Path folder;
    private final ArrayDeque<Runnable> work = new ArrayDeque<>();
    private final List<EarlyReading.@Nullable Database> taken = new ArrayList<>();
    private final MemberWorld world = SimMember.alone(
            new SystemDisk(),
            new SystemClock(),
            new Random(1),
            () -> {},
            BackendConfig.defaults(() -> {}, () -> {}, why -> {}),
            WalConfig.DEFAULT,
            work::add,
            MemberLimits.DEFAULT);
    private final IndexRoom room = new IndexRoom(1000);
    private final EarlyReading early = new EarlyReading(world, room);

    EarlyReadingTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private BoltBackend open(Path file) throws IOException, InterruptedException {
        return BoltBackend.open(world.disk(), file, world.backend(), world.clock(), () -> {});
    }

    /** Creates a database as of the given entry. */
    private Path database(String name, long index, int keys) throws Exception {
        Path file = folder.resolve(name);
        try (BoltBackend made = open(file)) {
            made.put(Bucket.AUTH, Bytes.utf8("k"), Bytes.utf8(name));
            for (int sub = 0; sub < keys; sub++) {
                KeyValue pair = new KeyValue(Bytes.utf8("k" + sub), 2, 2, 1, Bytes.EMPTY, 0);
                made.put(Bucket.KEY, RevisionKey.put(2, sub), pair.encoded());
            }
            made.entryApplied(index, 1);
            made.committer().onClose();
        }
        return file;
    }

    private void work() {
        for (Runnable next = work.poll(); next != null; next = work.poll()) next.run();
    }

    /** Whether nobody has the file open for writing. */
    private boolean free(Path file) throws IOException {
        try (var again = world.disk().open(file, Disk.Open.WRITE)) {
            return again.tryLock(DiskFile.Lock.FLOCK_EXCLUSIVE);
        }
    }

    @Test
    void whatWasReadIsGivenToWhoeverTakesThatSnapshotOver() throws Exception {
        Path file = database("tmp1", 7, 0);
        early.begin(7, file);
        work();
        early.take(6, taken::add);
        assertThat(taken).containsExactly((EarlyReading.Database) null);
        early.take(7, taken::add);
        EarlyReading.Database read = taken.getLast();
        assertThat(read).isNotNull();
        assertThat(read.backend().consistentIndex()).isEqualTo(7);
        assertThat(read.fileKey())
                .isEqualTo(world.disk().fileKey(file))
                .isNotEqualTo(world.disk().fileKey(database("tmp2", 7, 0)));
        read.backend().close();
        early.take(7, taken::add);
        assertThat(taken.getLast()).as("given once").isNull();
    }

    @Test
    void aCallerThatComesTooSoonHearsWhenItIsRead() throws Exception {
        early.begin(7, database("tmp1", 7, 0));
        early.take(7, taken::add);
        assertThat(taken).isEmpty();
        work();
        assertThat(taken).hasSize(1).doesNotContainNull();
        taken.getFirst().backend().close();
    }

    @Test
    void whatNobodyWantsAnyMoreIsClosed() throws Exception {
        Path first = database("tmp1", 7, 0);
        early.begin(7, first);
        work();
        assertThat(free(first)).isFalse();
        Path second = database("tmp2", 8, 0);
        early.begin(8, second); // a newer one
        assertThat(free(first)).isTrue();
        early.reached(8); // before it has been read
        work();
        assertThat(free(second)).isTrue();
        early.begin(8, second);
        assertThat(work).as("of a snapshot that is behind").isEmpty();
        early.take(8, taken::add);
        assertThat(taken).containsExactly((EarlyReading.Database) null);
    }

    @Test
    void aDatabaseThatANewerOneOvertookIsTakenOverWhenNobodyReadsItAnyMore() throws Exception {
        Path first = database("tmp1", 7, 0);
        early.begin(7, first);
        early.begin(8, database("tmp2", 8, 0));
        early.take(7, taken::add);
        assertThat(taken).as("the file would still be locked").isEmpty();
        work();
        assertThat(taken).hasSize(1);
        EarlyReading.Database read = taken.getFirst();
        assertThat(read).isNotNull();
        try (BoltBackend backend = open(folder.resolve("db"))) {
            assertThat(backend.replace(first, read.backend(), read.fileKey())).isTrue();
            assertThat(backend.consistentIndex()).isEqualTo(7);
        }
        early.reached(8);
    }

    @Test
    void anIndexThatDoesNotFitBesideTheMembersOwnIsNotKept() throws Exception {
        room.held(900);
        early.begin(7, database("tmp1", 7, 1));
        work();
        assertThat(room.claimedBytes()).isBetween(1L, 100L);

        Path larger = database("tmp2", 7, 2);
        early.begin(8, larger);
        work();
        assertThat(room.claimedBytes()).isZero();
        assertThat(free(larger)).isTrue();
    }

    @Test
    void aMemberWithoutKeysReadsAnIndexOfAnySize() throws Exception {
        early.begin(7, database("tmp1", 7, 100));
        work();
        assertThat(room.claimedBytes()).isGreaterThan(1000);
        early.reached(7);
        assertThat(room.claimedBytes()).isZero();
    }

    @Test
    void anIndexThatIsReadEarlyLeavesNoRoomForAThirdUntilItIsTaken() throws Exception {
        room.held(490);
        early.begin(7, database("tmp1", 7, 1));
        work();
        assertThatThrownBy(room::checkForTwin).isInstanceOf(Reopening.class);

        early.take(7, taken::add);
        taken.getFirst().backend().close();
        assertThat(room.claimedBytes()).isZero();
    }

    @Test
    void whatCannotBeReadIsLeftToWhoeverTakesItOver() throws Exception {
        Path damaged = Files.write(folder.resolve("tmp1"), new byte[100_000]);
        early.begin(7, damaged);
        Path renamed = folder.resolve("tmp2");
        work();
        early.take(7, taken::add);
        early.begin(9, renamed); // already renamed
        work();
        early.take(9, taken::add);
        assertThat(taken).containsExactly(null, null);
    }
}
