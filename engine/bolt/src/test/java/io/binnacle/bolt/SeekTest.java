package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.PageCacheDisk;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A seek begins where the cursor is. */
final class SeekTest {
    private static final Bytes BUCKET = Bytes.utf8("b");
    /** Enough for two levels of branches. Only the even numbers below it are keys. */
    private static final int NUMBERS = 6000;

    private int misses;
    private final Random random = Seed.random();
    private final PageCacheDisk disk = new PageCacheDisk(new MemoryDisk(), () -> misses++);
    private final BoltFile file = BoltFile.open(disk, Path.of("/db"), BoltOptions.defaults());
    private final NavigableSet<Bytes> keys = new TreeSet<>();
    private final BoltSnapshot state;
    private final BoltBucket bucket;

    SeekTest() {
        BoltWriter writer = file.begin();
        writer.createBucket(BUCKET);
        for (int number = 0; number < NUMBERS; number += 2) {
            keys.add(key(number));
            writer.put(BUCKET, key(number), Bytes.of(new byte[500]));
        }
        writer.commit();
        state = file.snapshot();
        bucket = Check.present(state.bucket(BUCKET));
    }

    @AfterEach
    void close() {
        state.close();
        file.close();
    }

    @Test
    void itFindsTheSameKeyAndNeighboursFromAnywhere() {
        BoltCursor cursor = bucket.cursor();
        int number = 0;
        for (int step = 0; step < Seed.count(5000); step++) {
            number = near(number);
            if (random.nextInt(4) == 0) {
                disk.evict(random.nextLong(file.sizeInUseBytes()), 100_000);
                var unused = cursor.isCached(key(near(number))); // may stop on any level
            }
            Bytes expected = keys.ceiling(key(number));
            boolean found = cursor.seek(key(number));
            boolean forward = random.nextBoolean();
            for (int left = random.nextInt(12); left > 0 && found && expected != null; left--) {
                assertThat(cursor.key()).isEqualTo(expected);
                expected = forward ? keys.higher(expected) : keys.lower(expected);
                found = forward ? cursor.next() : cursor.prev();
            }
            assertThat(found ? cursor.key() : null).isEqualTo(expected);
        }
    }

    @Test
    void askingNeverWaitsForTheDiskAndForetellsWhetherASeekDoes() {
        BoltCursor cursor = bucket.cursor();
        int number = 0;
        int cold = 0;
        for (int step = 0; step < Seed.count(5000); step++) {
            number = Math.clamp(near(number), 0, NUMBERS - 1) / 2 * 2;
            disk.evict(random.nextLong(file.sizeInUseBytes()), 20_000);
            int before = misses;
            boolean cached = cursor.isCached(key(number));
            assertThat(misses).isEqualTo(before);
            assertThat(cursor.seek(key(number))).isTrue();
            assertThat(misses == before).isEqualTo(cached);
            if (!cached) cold++;
        }
        assertThat(cold).isPositive();
    }

    @Test
    void aMappedPageThatACursorHoldsIsNotTakenToBeCachedInALaterPeriod() {
        BoltCursor cursor = cursorOnMappedPages();

        disk.evict(0, file.sizeInUseBytes());
        disk.beginPeriod(2);

        assertThat(cursor.isCached(key(NUMBERS / 2))).isFalse();
    }

    @Test
    void aMappedPageThatACursorHoldsIsNotTakenToBeCachedOnceAPassHasEvictedIt() {
        BoltCursor cursor = cursorOnMappedPages();

        state.pages().evict(0, file.sizeInUseBytes() / file.pageSize());

        assertThat(cursor.isCached(key(NUMBERS / 2))).isFalse();
    }

    private BoltCursor cursorOnMappedPages() {
        disk.beginPeriod(1);
        BoltCursor cursor = Check.present(state.bucket(BUCKET)).cursor();
        assertThat(cursor.seek(key(NUMBERS / 2))).isTrue();
        assertThat(cursor.isCached(key(NUMBERS / 2))).isTrue();
        return cursor;
    }

    @Test
    void keysInTheirOrderReadLittleMoreThanAScan() {
        BoltCursor cursor = bucket.cursor();
        long before = disk.reads();
        for (boolean more = cursor.first(); more; ) more = cursor.next();
        long scanned = disk.reads() - before;

        for (Bytes key : keys) assertThat(cursor.seek(key)).isTrue();
        long sought = disk.reads() - before - scanned;
        assertThat(sought).as("%d keys", keys.size()).isLessThan(2 * scanned);
    }

    @Test
    void aNewCursorReadsNoMoreForAnAbsentKeyThanForAStoredOne() {
        long before = disk.reads();
        assertThat(bucket.cursor().seek(key(2))).isTrue();
        long stored = disk.reads() - before;

        assertThat(bucket.cursor().seek(key(1))).isTrue();
        assertThat(disk.reads() - before - stored).isEqualTo(stored);
    }

    @Test
    void aLeafWhoseLastKeyHasGrownHidesNoOtherKey() {
        Page leaf = bucket.load(bucket.load(bucket.rootPage().child(0)).child(0));
        keys.remove(leaf.key(leaf.count - 1));
        leaf.memory.put(leaf.keyAt(leaf.count - 1), (byte) '9');
        int gapAt = Page.HEADER_BYTES + leaf.count * Page.ELEMENT_BYTES;
        leaf.memory.putInt(gapAt, Checksum.of(leaf.memory, gapAt, leaf.usedBytes())); // as if etcd had written it

        BoltCursor cursor = bucket.cursor();
        for (Bytes key : keys)
            assertThat(cursor.seek(key) ? cursor.key() : null).isEqualTo(key);
    }

    /** Mostly in the same leaf or branch, and sometimes beyond either end. */
    private int near(int number) {
        int reach = 1 << random.nextInt(14);
        return Math.clamp(number + random.nextLong(-reach, reach + 1), -5, NUMBERS + 5);
    }

    private static Bytes key(int number) {
        return Bytes.utf8(Integer.toString(10_000 + number));
    }
}
