package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the queueing of long-running tasks. */
class TurnsTest {

    private final Turns turns = new Turns(2, 3);
    private final List<Integer> begun = new ArrayList<>();
    private final ArrayDeque<Runnable> ends = new ArrayDeque<>();

    private boolean take(int work) {
        return turns.take(end -> {
            begun.add(work);
            ends.add(end);
        });
    }

    @Test
    void aLimitedNumberOfTurnsRunAtATimeAndTheRestFollowInOrder() {
        for (int work = 0; work < 5; work++) assertThat(take(work)).isTrue();
        assertThat(begun).containsExactly(0, 1);
        assertThat(take(5)).as("one too many waits").isFalse();

        ends.remove().run();
        assertThat(begun).containsExactly(0, 1, 2);
        assertThat(take(6)).isTrue();

        while (!ends.isEmpty()) ends.remove().run();
        assertThat(begun).containsExactly(0, 1, 2, 3, 4, 6);
        take(7);
        assertThat(begun).endsWith(7);
    }
}
