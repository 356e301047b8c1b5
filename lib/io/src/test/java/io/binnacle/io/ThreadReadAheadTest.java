package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ThreadReadAheadTest {

    private final ThreadReadAhead ahead = new ThreadReadAhead("reader", 2);
    private final List<Integer> taken = new ArrayList<>();

    private static void numbers(ReadAhead.Sink<Integer> sink) {
        int next = 0;
        while (next < 100 && sink.take(next)) next++;
    }

    @Test
    void allItemsArriveInTheirOrder() {
        ahead.run(ThreadReadAheadTest::numbers, taken::add);

        assertThat(taken).hasSize(100).isSorted();
    }

    @Test
    void whateverEndsTheReadingReachesWhoeverWaitsForIt() {
        for (Throwable fault : List.of(
                new InternalError("a fault occurred in an unsafe memory access operation"),
                new IllegalStateException("bad page"))) {
            taken.clear();
            assertThatThrownBy(() -> ahead.<Integer>run(
                            sink -> {
                                sink.take(1);
                                if (fault instanceof Error error) throw error;
                                throw (RuntimeException) fault;
                            },
                            taken::add))
                    .isSameAs(fault);
            assertThat(taken).containsExactly(1);
        }
    }

    @Test
    void aTakerThatFailsEndsTheReading() {
        assertThatThrownBy(() -> ahead.run(ThreadReadAheadTest::numbers, item -> {
                    throw new IllegalStateException("no more");
                }))
                .hasMessage("no more");
    }
}
