package io.binnacle.mvcc.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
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
        assertThat(index.view().heapBytes()).isGreaterThan(2_000L * KeyRevision.LONGS * Long.BYTES);

        for (int number = 0; number < KEYS; number++) index.add(key(number), cell.tombstone(++revision, 0));
        index.trim(Bytes.EMPTY, revision + 1, Integer.MAX_VALUE);
        assertThat(index.view().heapBytes()).isZero();
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k" + number);
    }
}
