package io.binnacle.mvcc.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class IndexBytesTest {

    private static final int KEYS = 300;

    @Test
    void whatWritesHaveAddedIsGoneOnceAllIsDeletedAndCompacted() {
        SplittableRandom random = new SplittableRandom(Seed.value());
        KeyIndex index = new KeyIndex(4);
        KeyRevision cell = new KeyRevision();
        long revision = 1;
        while (revision < 20_000) {
            index.add(
                    key(random.nextInt(1 + random.nextInt(KEYS))),
                    cell.put(++revision, 0, 2, 1, 10, random.nextBoolean()));
            if (revision % 3_000 == 0) index.trim(Bytes.EMPTY, revision - random.nextInt(3_000), Integer.MAX_VALUE);
        }
        assertThat(index.view().heapBytes()).isGreaterThan(KEYS * 50 + 2_000 * 2);

        for (int number = 0; number < KEYS; number++) index.add(key(number), cell.tombstone(++revision, 0));
        index.trim(Bytes.EMPTY, revision + 1, Integer.MAX_VALUE);
        assertThat(index.view().heapBytes()).isZero();
    }

    @Test
    void aRangeSumsTheLengthsOfItsLiveKeys() {
        SplittableRandom random = new SplittableRandom(Seed.value());
        KeyIndex index = new KeyIndex(4);
        KeyRevision cell = new KeyRevision();
        Set<Bytes> live = new HashSet<>();
        for (long revision = 2; revision < 5_000; revision++) {
            Bytes key = key(random.nextInt(4 * KEYS));
            if (live.add(key)) {
                index.add(key, cell.put(revision, 0, revision, 1, 10, false));
            } else {
                live.remove(key);
                index.add(key, cell.tombstone(revision, 0));
            }
            if (revision % 2_000 == 0) index.trim(Bytes.EMPTY, revision, Integer.MAX_VALUE);
            KeyRange range = new KeyRange(key(random.nextInt(KEYS)), random.nextBoolean() ? null : key);
            assertThat(index.view().liveKeyBytes(range))
                    .isEqualTo(live.stream()
                            .filter(range::contains)
                            .mapToLong(Bytes::length)
                            .sum());
        }
    }

    @Test
    void aCompactionThatDropsOnlyHistoryCopiesNoKey() {
        KeyIndex index = new KeyIndex();
        index.add(key(1), new KeyRevision().put(2, 0, 2, 1, 10, false));
        index.add(key(1), new KeyRevision().put(3, 0, 2, 2, 10, false));
        IndexCursor before = index.view().cursor(KeyRange.ALL, 3);
        index.trim(Bytes.EMPTY, 3, Integer.MAX_VALUE);
        IndexCursor after = index.view().cursor(KeyRange.ALL, 3);

        assertThat(before.next() && after.next()).isTrue();
        assertThat(after.earlier()).isFalse();
        assertThat(after.key().array()).isSameAs(before.key().array());
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k" + number);
    }
}
