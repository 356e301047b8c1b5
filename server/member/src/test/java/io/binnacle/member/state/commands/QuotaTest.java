package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A transaction is charged for its most expensive branch, however deeply its puts are nested. */
class QuotaTest {

    private static final long LONG = 256 + 1 + 5000;
    private static final long SHORT = 256 + 1 + 10;

    private static Put put(int valueBytes) {
        return new Put(Bytes.utf8("k"), Bytes.of(new byte[valueBytes]), 0, false, false, false);
    }

    private static Txn either(List<Op> success, List<Op> failure) {
        return new Txn(List.of(), success, failure);
    }

    @Test
    void putsInNestedTransactionsCountAsOthersDo() {
        Txn nested = either(List.of(put(10)), List.of(put(5000)));

        assertThat(Quota.costOf(nested)).isEqualTo(LONG);
        assertThat(Quota.costOf(either(List.of(nested, put(10), nested), List.of(put(5000)))))
                .isEqualTo(2 * LONG + SHORT);
        assertThat(Quota.costOf(either(List.of(put(10)), List.of(either(List.of(), List.of(nested))))))
                .isEqualTo(LONG);
    }

    @Test
    void whatOnlyDeletesIsFreeAtAnyDepth() {
        Txn delete = either(List.of(new DeleteRange(Bytes.utf8("k"), Bytes.EMPTY, false)), List.of());

        assertThat(Quota.costOf(either(List.of(delete), List.of(delete)))).isZero();
        assertThat(Quota.hasPut(either(List.of(delete), List.of(either(List.of(), List.of(put(0)))))))
                .isTrue();
    }

    @Test
    void theLargestQuotasAdmitWrites() {
        for (long limit : new long[] {Long.MAX_VALUE, Long.MAX_VALUE / 10 * 9}) {
            assertThat(new Quota(new ModelBackend(), limit).admits(SHORT)).isTrue();
        }
    }
}
