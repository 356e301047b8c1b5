package io.binnacle.mvcc.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** One key's long history, beside a list of its revisions. */
class KeyHistoryTest {

    private static final Bytes KEY = Bytes.utf8("k");
    private static final int ROUNDS = Seed.count(60, 3000);

    private final SplittableRandom random = new SplittableRandom(Seed.value());
    private final KeyIndex index = new KeyIndex();
    private final List<KeyRevision> model = new ArrayList<>();
    private KeyRevision newest = new KeyRevision().tombstone(1, 0);

    @Test
    void everyViewReadsEachRevisionAsItWasWrittenUntilItIsCompacted() {
        long compacted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (int writes = 1 + random.nextInt(1 << random.nextInt(11)); writes > 0; writes--) write();
            IndexView before = index.view();
            List<KeyRevision> all = List.copyOf(model);
            long chosen = model.get(random.nextInt(model.size())).main() + random.nextInt(-1, 2);
            compacted = Math.max(compacted, Math.min(chosen, newest.main()));
            compact(compacted);

            assertReads(before, all);
            assertReads(index.view(), model);
        }
        index.add(KEY, new KeyRevision().tombstone(newest.main() + 1, 0));
        index.trim(Bytes.EMPTY, Long.MAX_VALUE, 1);
        assertThat(index.view().heapBytes()).isZero();
    }

    /** Mostly an ordinary update, but any field may jump, and a transaction may change the key twice. */
    private void write() {
        long main = newest.main() + (rarely() ? random.nextLong(1L << random.nextInt(44)) : 1);
        int sub = rarely() ? random.nextInt(Integer.MAX_VALUE) : newest.sub();
        if (!newest.tombstone() && rarely()) {
            newest = new KeyRevision().tombstone(main, sub);
        } else {
            long create = rarely() ? random.nextLong() : newest.tombstone() ? main : newest.create();
            long version = rarely() ? random.nextLong() : newest.version() + 1;
            int length = rarely() ? random.nextInt(Integer.MAX_VALUE) : newest.length();
            newest = new KeyRevision().put(main, sub, create, version, length, rarely());
        }
        model.add(newest);
        index.add(KEY, newest);
    }

    private boolean rarely() {
        return random.nextInt(10) == 0;
    }

    private void compact(long at) {
        index.trim(Bytes.EMPTY, at, 1);
        int reached = (int) model.stream().filter(each -> each.main() <= at).count();
        if (reached == 0) return;
        KeyRevision last = model.get(reached - 1);
        model.subList(0, last.tombstone() && last.main() < at ? reached : reached - 1)
                .clear();
    }

    private static void assertReads(IndexView view, List<KeyRevision> revisions) {
        KeyRevision found = new KeyRevision();
        long next = Long.MAX_VALUE;
        for (KeyRevision expected : revisions.reversed()) {
            if (expected.main() == next) continue; // its own transaction has replaced it
            for (long at : new long[] {expected.main(), next - 1}) {
                assertThat(view.find(KEY, at, found)).isTrue();
                assertThat(fields(found)).isEqualTo(fields(expected));
            }
            next = expected.main();
        }
        assertThat(view.find(KEY, next - 1, found)).isFalse();
    }

    private static List<Object> fields(KeyRevision of) {
        return List.of(of.main(), of.sub(), of.create(), of.version(), of.length(), of.leased(), of.tombstone());
    }
}
