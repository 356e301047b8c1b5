package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.mvcc.index.KeyIndex;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadRevisionsTest {
    private record Change(Bytes key, long main, int sub) {}

    @ParameterizedTest
    @ValueSource(longs = {2, 5_000_000_000L})
    void theIndexNamesExactlyTheRecordsThatNoReadCanReachAndTheSpansCoverThem(long first) {
        SplittableRandom random = new SplittableRandom(Seed.value());
        for (int round = Seed.count(10, 200); round > 0; round--) {
            KeyIndex index = new KeyIndex(4);
            List<Change> changes = new ArrayList<>();
            int keys = 1 << random.nextInt(10);
            KeyRevision cell = new KeyRevision();
            for (long main = first; main < first + 500; main++) {
                for (int sub = 0, subs = random.nextInt(4); sub < subs; sub++) {
                    Bytes key = Bytes.utf8("k" + random.nextInt(keys));
                    index.add(
                            key,
                            random.nextInt(4) == 0
                                    ? cell.tombstone(main, sub)
                                    : cell.put(main, sub, first, 1, 9, false));
                    changes.add(new Change(key, main, sub));
                }
            }
            long at = first + random.nextInt(500);
            List<Long> dead = new ArrayList<>();
            for (Change each : changes) {
                if (each.main() > at || !index.peek().find(each.key(), at, cell)) continue;
                boolean newest = cell.main() == each.main() && cell.sub() == each.sub();
                if (!newest || (cell.tombstone() && each.main() < at)) dead.add(each.main());
            }

            List<Long> named = new ArrayList<>();
            index.peek().visitDropped(at, named::add);
            assertThat(named.stream().sorted().toList()).isEqualTo(dead);
            DeadRevisions spans = new DeadRevisions(index.peek(), at);
            assertThat(dead).allMatch(main -> !spans.isFar(main) && spans.next(main) == main);
        }
    }
}
