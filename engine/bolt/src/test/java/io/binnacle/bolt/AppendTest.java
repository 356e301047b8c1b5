package io.binnacle.bolt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AppendTest {

    private static final Bytes BUCKET = Bytes.utf8("key");
    private static final int COMMITS = Seed.count(60, 3000);

    private final Random random = Seed.random();
    private int valuesRead;

    @Test
    void appendedPairsAreStoredWhateverElseTheTransactionDid() {
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        try (BoltFile file = open()) {
            for (int commit = 0, next = 0; commit < COMMITS; commit++) {
                BoltWriter writer = file.begin();
                writer.createBucket(BUCKET);
                if (random.nextBoolean()) writer.shortenLastLeaf(BUCKET);
                Map<Bytes, Bytes> deleted = model.tailMap(key(random.nextInt(2 * next + 1) - next / 2));
                for (Bytes key : deleted.keySet()) writer.delete(BUCKET, key);
                deleted.clear();
                Numbered pairs = new Numbered(Math.max(0, next - random.nextInt(5)), 1 << random.nextInt(10));
                writer.append(BUCKET, pairs, 0);
                writer.commit();
                for (int at = 0; at < pairs.count(); at++) model.put(pairs.key(at), pairs.value(at));
                next = pairs.first + pairs.count();
                BoltFiles.assertHolds(file, BUCKET, model);
            }
        }
    }

    @Test
    void valuesAreMadeOnlyAsTheyAreWritten() {
        try (BoltFile file = open()) {
            BoltWriter writer = file.begin();
            writer.createBucket(BUCKET);
            writer.append(BUCKET, new Numbered(0, 1000), 0);
            assertThat(valuesRead).isEqualTo(1);
            assertThatThrownBy(() -> writer.get(BUCKET, key(5))).isInstanceOf(Check.BrokenInvariant.class);
            writer.commit();
            assertThat(valuesRead).isEqualTo(1000);
        }
    }

    private static BoltFile open() {
        return BoltFile.open(new MemoryDisk(), Path.of("/model/db"), BoltOptions.defaults());
    }

    private static Bytes key(int number) {
        return Bytes.utf8(Integer.toString(100_000_000 + number));
    }

    /** Pairs with consecutive keys. A few of the values are longer than a page. */
    private final class Numbered implements SortedPairs {
        private final int first;
        private final int count;

        Numbered(int first, int count) {
            this.first = first;
            this.count = count;
        }

        @Override
        public int count() {
            return count;
        }

        @Override
        public Bytes key(int index) {
            return AppendTest.key(first + index);
        }

        @Override
        public Bytes value(int index) {
            valuesRead++;
            return Bytes.utf8(Character.toString('a' + index % 26).repeat(valueLength(index)));
        }

        @Override
        public int valueLength(int index) {
            return (first + index) % 97 == 0 ? 5000 : (first + index) % 200;
        }
    }
}
