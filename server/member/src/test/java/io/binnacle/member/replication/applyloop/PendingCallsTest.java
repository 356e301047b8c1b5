package io.binnacle.member.replication.applyloop;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each pending call is completed exactly once, by whichever caller removes it first. */
class PendingCallsTest {

    private final PendingCalls pending = new PendingCalls(HeapShares.PROCESS.proposalBytes());
    private final List<String> answered = new ArrayList<>();

    @Test
    void aTakenCallDoesNotExpire() {
        add(1, 100);
        add(2, 200);

        assertThat(pending.take(1)).isNotNull();
        assertThat(pending.take(1)).isNull();
        pending.expire(150, call -> 0, call -> Refusal.TIMEOUT);
        assertThat(answered).isEmpty();
        pending.expire(200, call -> 0, call -> Refusal.TIMEOUT);

        assertThat(answered).containsExactly("2 TIMEOUT");
        assertThat(pending.take(2)).isNull();
        assertThat(pending.size()).isZero();
    }

    @Test
    void entriesHaveBoundedRoomUntilTheirCallsAreAnswered() {
        PendingCalls few = new PendingCalls(100);
        Bytes large = Bytes.of(new byte[150]);
        Bytes small = Bytes.of(new byte[40]);

        assertThat(few.reserve(large)).as("one always may").isTrue();
        assertThat(few.reserve(small)).isFalse();
        few.add(new Proposal(1, large, 100, Leadership.ANY_TERM, unused -> {}));
        few.take(1);
        for (int at = 0; at < 2; at++) assertThat(few.reserve(small)).isTrue();
        assertThat(few.reserve(small)).isFalse();
        few.add(new Proposal(2, small, 100, Leadership.ANY_TERM, unused -> {}));
        few.add(new Proposal(3, small, 300, Leadership.ANY_TERM, unused -> {}));
        few.expire(200, call -> 0, call -> Refusal.TIMEOUT);
        assertThat(few.reservedBytes()).isEqualTo(40);
        few.refuseAll(Refusal.STOPPED);
        assertThat(few.reservedBytes()).isZero();
    }

    @Test
    void expiryGoesByTheMonotonicClockAlsoWhereItWraps() {
        add(1, Long.MIN_VALUE + 5); // wrapped around, so later than the maximum value
        pending.expire(Long.MAX_VALUE, call -> 0, call -> Refusal.TIMEOUT);
        assertThat(answered).isEmpty();
        pending.expire(Long.MIN_VALUE + 5, call -> 0, call -> Refusal.TIMEOUT);
        assertThat(answered).containsExactly("1 TIMEOUT");
    }

    @Test
    void aStoppingMemberAnswersAllThatWait() {
        add(1, 100);
        add(2, 100);
        pending.take(1);

        pending.refuseAll(Refusal.STOPPED);

        assertThat(answered).containsExactly("2 STOPPED");
        assertThat(pending.waits(2)).isFalse();
    }

    private void add(long id, long deadline) {
        pending.add(new Proposal(
                id,
                Bytes.EMPTY,
                deadline,
                Leadership.ANY_TERM,
                outcome -> answered.add(
                        id + " " + (outcome instanceof Outcome.Refused(Refusal why) ? why.name() : "done"))));
    }
}
