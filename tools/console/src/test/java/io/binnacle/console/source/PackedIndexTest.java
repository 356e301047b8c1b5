package io.binnacle.console.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PackedIndexTest {
    @Test
    void theIndexAgreesWithASortedMapAndAnOlderIndexStaysAsItWas() throws Problem {
        Random random = Seed.random();
        NavigableMap<Bytes, Stat> model = new TreeMap<>();
        IndexBuilder builder = new IndexBuilder(PackedIndex.EMPTY);
        for (int round = 0; round < Seed.count(40); round++) {
            PackedIndex older = builder.build();
            List<Stat> before = List.copyOf(model.values());
            for (int edit = random.nextInt(600); edit > 0; edit--) {
                Bytes key = key(random);
                Stat stat = random.nextInt(4) < round % 4
                        ? Stat.absent(key)
                        : new Stat(
                                key, random.nextInt(1 << 21), random.nextLong(1L << 50), 1 + edit, random.nextLong());
                builder.put(stat);
                model.compute(key, (_, _) -> stat.exists() ? stat : null);
                assertThat(builder.get(key)).isEqualTo(stat);
            }
            PackedIndex index = builder.build();
            assertThat(older.keys(KeyRange.ALL)).toIterable().containsExactlyElementsOf(before);
            for (int look = 0; look < 20; look++) {
                KeyRange range = new KeyRange(key(random), random.nextBoolean() ? null : key(random));
                List<Stat> inside = model.values().stream()
                        .filter(stat -> range.contains(stat.key()))
                        .toList();
                List<Stat> listed = new ArrayList<>();
                index.keys(range).forEachRemaining(listed::add);
                assertThat(listed).isEqualTo(inside);
                assertThat(index.total(range))
                        .isEqualTo(new PackedIndex.Total(
                                inside.size(),
                                inside.stream().mapToLong(Stat::bytes).sum()));
            }
        }
    }

    private static Bytes key(Random random) {
        byte[] key = new byte[1 + random.nextInt(6)];
        for (int at = 0; at < key.length; at++) key[at] = (byte) (85 * random.nextInt(4));
        return Bytes.of(key);
    }
}
