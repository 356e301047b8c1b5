package io.binnacle.sim.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.raft.RaftLimits;
import io.binnacle.raft.RaftOptions;
import io.binnacle.raft.ReadOnlyOption;
import io.binnacle.sim.core.Healing.Ending;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shortest schedules hold, and the search tells a known fault from a new one. */
final class SearchTest {

    private final PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());

    @ParameterizedTest
    @CsvSource({"--depth 1, 0", "--depth 2 2+1, 0", "2+1 put:2, 2", "2+1 put, 2", "5+0, 2", "--depth x, 2"})
    void shortSchedulesHoldAndImpossibleOnesAreRefused(String words, int status) {
        assertThat(Search.run(List.of(words.split(" ")), System.out)).isEqualTo(status);
    }

    @Test
    void aFailureTellsItsShortestScheduleAndTheCommandForIt() {
        var leased = new RaftOptions(true, true, true, true, ReadOnlyOption.LEASE_BASED, false, false);
        var beginning = new Schedule(new Shape(2, 1, leased, RaftLimits.etcd(), 5, 1000, 0), List.of())
                .then(Action.parse("stall-apply:1"))
                .then(Action.parse("remove:1"));

        assertThatThrownBy(() -> new Search(nowhere).explore(List.of(beginning), 3))
                .hasMessageContaining("member 1 reads at 4, but 5 was committed")
                .hasMessageContaining("3. the followers miss their leader, and 2 campaigns\n  then every member reads")
                .hasMessageEndingWith("reproduce: bin/sim --core 2+1 stall-apply:1 remove:1 time-out:2");
    }

    @ParameterizedTest
    @CsvSource({
        "2+1 fade:2 remove:1,                        0, LEADER_OF_TWO",
        "2+1 fade:2 deafen:3 add:3,                  1, MISSED_CHANGE",
        "3+1 stall-disk:1 remove:1,                  2, NO_QUORUM",
        "3+1 trim:1 deafen:2 stall-apply:4 add:4,    1, INSTALL"
    })
    void aStallIsNamedAndEndsWithItsReason(String schedule, long lost, Stall stall) {
        assertThat(Healing.heal(play(schedule), new Ending(true, lost))).containsExactly(stall);
    }

    @Test
    void aLearnerWithTheLongerLogThatMissedTheCommitOfItsPromotionIsAKnownFault() {
        Group group = play("2+1 learner:3 stall-disk:1 add:3 deafen:2 put:1");
        group.machine(3).troubles.add(Machine.Trouble.DEAF);
        group.machine(1).troubles.clear();
        group.settle();
        group.machine(2).troubles.clear();
        group.beat();
        group.machine(1).driver().ready(false);

        assertThat(Healing.heal(group, new Ending(true, 1))).containsExactly(Stall.MISSED_PROMOTION);
    }

    @Test
    void aQuorumThatMerelyLacksALeaderHasNoExcuse() {
        Group group = play("3+1 deafen:2 add:4");
        group.machine(1).cutPower(0);

        assertThat(Stall.of(group)).isNull();
    }

    private static Group play(String schedule) {
        return Search.beginnings(List.of(schedule.split(" "))).getFirst().play();
    }
}
