package io.binnacle.prove.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class LedgerTest {
    private final Ledger ledger = new Ledger();

    LedgerTest() {
        ledger.listed(10, Map.of("a", 4L));
        ledger.watched("ADDED", "b", 12);
        ledger.watched("MODIFIED", "b", 15);
        ledger.watched("DELETED", "a", 17);
    }

    @Test
    void aWriteIsLostOnceTheWatchHasPassedItWithoutAnEvent() {
        ledger.acknowledged("b", 15);
        ledger.acknowledged("b", 18);
        assertThat(ledger.checkWrites()).isEqualTo(1);

        ledger.watched("MODIFIED", "b", 19);

        assertThatThrownBy(ledger::checkWrites).hasMessageContaining("lost 18=b");
    }

    @Test
    void eventsMustComeOnceAndFitTogether() {
        assertThatThrownBy(() -> ledger.watched("MODIFIED", "b", 17)).hasMessageContaining("came after");
        assertThatThrownBy(() -> ledger.watched("ADDED", "b", 18)).hasMessageContaining("does not fit");
        assertThatThrownBy(() -> ledger.watched("MODIFIED", "a", 18)).hasMessageContaining("does not fit");
    }

    @Test
    void aListMustShowTheStateAtItsOwnVersion() {
        assertThat(ledger.checkList(14, Map.of("a", 4L, "b", 12L))).isTrue();
        assertThatThrownBy(() -> ledger.checkList(15, Map.of("a", 4L, "b", 12L)))
                .hasMessageContaining("list at 15");
    }

    @Test
    void aRestartExcusesOnlyWhatItSkipped() {
        ledger.acknowledged("b", 20);
        ledger.listed(30, Map.of("b", 25L));
        assertThat(ledger.checkWrites()).isZero();
        assertThat(ledger.checkList(21, Map.of("b", 20L))).isFalse();

        ledger.acknowledged("b", 16);

        assertThatThrownBy(ledger::checkWrites).hasMessageContaining("lost 16=b");
    }
}
