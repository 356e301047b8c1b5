package io.binnacle.member.safety.autopilot.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import org.junit.jupiter.api.Test;

class AuditPassTest {
    private final AuditPass pass = new AuditPass(this, 25);

    @Test
    void aStoreIsConfirmedOnlyOnceEverySliceIs() {
        pass.take(Kind.CONFIRMED, true, 20);
        assertThat(pass.isSound() || pass.isConfirmed() || pass.isUnanimous()).isFalse();
        pass.take(Kind.UNCLEAR, false, 30); // spoilt by a compaction
        pass.take(Kind.CONFIRMED, true, 30);
        assertThat(pass.isSound() && pass.isConfirmed() && pass.isUnanimous()).isTrue();
    }

    @Test
    void aSliceThatAPeerMissedTwiceWeakensTheWholePass() {
        pass.take(Kind.IN_MAJORITY, false, 20);
        assertThat(pass.next()).isZero();
        pass.take(Kind.IN_MAJORITY, false, 20);
        pass.take(Kind.CONFIRMED, true, 30);
        assertThat(pass.isSound()).isTrue();
        assertThat(pass.isConfirmed() || pass.isUnanimous()).isFalse();
    }

    @Test
    void aPassStaysAtADisputedSlice() {
        for (int round = 0; round < 3; round++) pass.take(Kind.DISPUTED, false, 20);
        assertThat(pass.next()).isZero();
    }
}
