package io.binnacle.prove.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.history.Operation.Delete;
import io.binnacle.prove.history.Operation.Get;
import io.binnacle.prove.history.Operation.Input;
import io.binnacle.prove.history.Operation.Output;
import io.binnacle.prove.history.Operation.Put;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class WatchedHistoryTest {
    private final List<Operation> history = new ArrayList<>();
    private final Map<Long, String> events = new HashMap<>();

    @Test
    void aStaleReadIsFoundAlsoWhereOnlyOthersWroteSince() {
        events.putAll(Map.of(2L, "k0=a", 3L, "steady/0=v", 4L, "steady/1=v", 5L, "k0=b"));
        add(new Put("k0", "a"), changed(2), 0, 10);
        add(new Get("k0"), read(4, "a", 2), 20, 30);
        add(new Put("k0", "b"), changed(5), 35, 60);
        add(new Get("k0"), read(4, "a", 2), 40, 50);
        assertThat(wrong(5)).isEmpty();

        add(new Get("k0"), read(3, "a", 2), 55, 58);
        assertThat(wrong(5)).startsWith("not linearizable").contains("revision=3");
    }

    @Test
    void aReadThatMissesAnAnsweredChangeIsFound() {
        events.putAll(Map.of(2L, "k0=a", 3L, "k0=b"));
        add(new Put("k0", "a"), changed(2), 0, 10);
        add(new Put("k0", "b"), changed(3), 11, 20);
        add(new Get("k0"), read(2, "a", 2), 21, 30);

        assertThat(wrong(3)).startsWith("not linearizable");
    }

    @Test
    void anUnansweredChangeTookEffectWhereTheWatcherSawIt() {
        events.putAll(Map.of(2L, "k0=a", 3L, "k0 deleted"));
        add(new Put("k0", "a"), null, 0, 0);
        add(new Put("k0", "never"), null, 0, 0);
        add(new Delete("k0"), null, 20, 0);
        add(new Get("k0"), read(2, "a", 2), 10, 30);
        add(new Get("k0"), read(3, null, 0), 31, 40);
        assertThat(wrong(3)).isEmpty();

        add(new Get("k0"), read(3, null, 0), 12, 15); // before the delete was requested
        assertThat(wrong(3)).startsWith("not linearizable");
    }

    @Test
    void aChangeThatTookEffectTwiceOrThatNobodyAskedForIsFound() {
        events.putAll(Map.of(2L, "k0=a", 3L, "k0=a"));
        add(new Put("k0", "a"), null, 0, 0);

        assertThat(wrong(3)).startsWith("no client requested k0=a at revision 3");
    }

    @Test
    void anAcknowledgedChangeMustBeAnEventOfItsRevision() {
        events.put(2L, "k0=a");
        add(new Put("k0", "b"), changed(2), 0, 10);
        assertThat(wrong(2)).startsWith("acknowledged at revision 2");

        history.clear();
        add(new Put("k0", "a"), changed(3), 0, 10);
        assertThat(wrong(2)).startsWith("no client requested k0=a at revision 2");
    }

    /**
     * Without the watcher's events, either the unanswered requests or the many concurrent clients would make the search
     * intractable.
     */
    @Test
    void aLongHistoryWithManyUnansweredChangesGetsItsVerdict() {
        String value = "";
        long modRevision = 0;
        for (int i = 0; i < 10_000; i++) {
            long revision = 2 + 2L * i;
            events.put(revision, "steady/" + i + "=v");
            events.put(revision + 1, "k1=" + i);
            long call = 100L * i;
            add(new Put("k1", "never " + i), null, call, 0);
            add(new Put("k1", Integer.toString(i)), i % 5 == 0 ? null : changed(revision + 1), call, call + 100);
            add(new Get("k1"), i == 0 ? read(revision, null, 0) : read(revision, value, modRevision), call, call + 100);
            value = Integer.toString(i);
            modRevision = revision + 1;
        }
        assertThat(wrong(modRevision)).isEmpty();

        add(new Get("k1"), read(modRevision - 1, "9998", modRevision - 2), 1_000_100, 1_000_200);
        assertThat(wrong(modRevision)).startsWith("not linearizable");
    }

    private void add(Input input, @Nullable Output output, long call, long end) {
        history.add(new Operation(1, input, output, call, output == null ? Long.MAX_VALUE : end));
    }

    private static Output changed(long revision) {
        return new Output(revision, null, 0, true);
    }

    private static Output read(long revision, @Nullable String value, long modRevision) {
        return new Output(revision, value, modRevision, false);
    }

    private String wrong(long last) {
        return new WatchedHistory(history)
                .wrong(revision -> events.getOrDefault(revision, "nothing"), last)
                .orElse("");
    }
}
