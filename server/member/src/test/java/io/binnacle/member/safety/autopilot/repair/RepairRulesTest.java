package io.binnacle.member.safety.autopilot.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.safety.autopilot.repair.RepairRules.Fetch;
import io.binnacle.member.safety.autopilot.repair.RepairRules.Observation;
import io.binnacle.member.safety.autopilot.repair.RepairRules.Step;
import io.binnacle.member.safety.hashes.HashVerdict;
import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import io.binnacle.member.state.actions.Action;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RepairRulesTest {

    @Test
    void aMemberIsFencedOnlyWhenItIsOutvotedTwice() {
        HashVerdict outvoted = new HashVerdict(Kind.OUTVOTED, 9, List.of(1L, 2L), List.of());

        assertThat(action(new Observation("", false, outvoted, 1, true, false, false, Fetch.POSSIBLE)))
                .isEmpty();
        assertThat(action(new Observation("", false, outvoted, 2, true, false, false, Fetch.POSSIBLE)))
                .contains(Action.FENCE);
    }

    @Test
    void anAlarmStaysIfAPersonRaisedItOrAnotherMemberDiffers() {
        HashVerdict all = new HashVerdict(Kind.CONFIRMED, 9, List.of(), List.of());
        HashVerdict most = new HashVerdict(Kind.IN_MAJORITY, 9, List.of(1L), List.of());

        assertThat(action(new Observation("", false, all, 0, true, true, true, Fetch.POSSIBLE)))
                .contains(Action.DISARM_CORRUPT);
        assertThat(action(new Observation("", false, all, 0, true, true, false, Fetch.POSSIBLE)))
                .isEmpty();
        assertThat(action(new Observation("", false, most, 0, true, true, true, Fetch.POSSIBLE)))
                .isEmpty();
    }

    private static Optional<Action> action(Observation seen) {
        return Optional.ofNullable(RepairRules.decide(seen)).map(Step::action);
    }
}
