package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemberCountsTest {
    @Test
    void alarmsThatComeAndGoLeaveABoundedNumberOfSeries() {
        MemberCounts counts = new MemberCounts();
        for (long member = 0; member < 2_000; member++) {
            counts.alarmed(1, member, 1);
            counts.alarmed(1, member, -1);
        }
        assertThat(counts.alarms.size()).as("series of alarms").isEqualTo(1_000);
        assertThat(counts.alarms.values()).allMatch(count -> count.sum() == 0);
    }
}
