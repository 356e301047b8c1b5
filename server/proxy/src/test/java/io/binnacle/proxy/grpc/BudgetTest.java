package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Acquired budget is unavailable until it is released. */
class BudgetTest {

    @Test
    void longMessagesTakeAsMuchAsManyShortOnes() {
        Budget budget = new Budget(64 << 10);

        assertThat(budget.take(40 << 10)).isTrue();
        assertThat(budget.take(16 << 10)).isFalse();
        assertThat(budget.take(1)).isTrue();
        assertThat(budget.take(0)).isFalse();

        budget.release(40 << 10);
        assertThat(budget.take(32 << 10)).isTrue();
    }
}
