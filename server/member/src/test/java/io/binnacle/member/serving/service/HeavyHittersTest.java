package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeavyHittersTest {

    private final HeavyHitters<Integer, AtomicLong> table = new HeavyHitters<>(16);

    private void count(int key) {
        AtomicLong counter = table.add(key, 1);
        if (counter == null) counter = table.offer(key, 1, AtomicLong::new);
        if (counter != null) counter.incrementAndGet();
    }

    @Test
    void aHeavyKeyThatComesLateIsFoundInACrowdAndTheTableDoesNotGrow() {
        for (int key = 1; key <= 50_000; key++) count(key);
        for (int key = 50_001; key <= 100_000; key++) {
            count(key);
            if (key % 10 == 0) count(0);
        }

        assertThat(table.all()).hasSize(16);
        assertThat(table.all().get(0)).hasValueBetween(4_500, 5_000);
    }
}
