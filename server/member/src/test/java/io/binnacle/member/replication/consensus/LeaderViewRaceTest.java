package io.binnacle.member.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Interleavings;
import io.binnacle.base.Interleavings.Race;
import io.binnacle.base.Interleavings.Step;
import io.binnacle.base.RaceTest;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The core publishes changes of leadership while an event loop reads them. */
@RaceTest
class LeaderViewRaceTest {

    private static final long SELF = 1;
    private static final Leadership WITH_VOTERS = new Leadership(SELF, true, 2, false);
    private static final Leadership ALONE = new Leadership(SELF, true, 2, true);

    private static LeaderView view(Leadership first, long committed) {
        LeaderView view = new LeaderView(SELF, new SimClock(new SimTime(), 0), 1_000);
        view.publish(first, committed, false);
        return view;
    }

    @Test
    void aNewSoleVoterNeverReadsLocallyBelowWhatOthersMayHaveAcknowledged() throws Exception {
        Interleavings.explore(1_000, () -> {
            LeaderView view = view(WITH_VOTERS, 3);
            Step core = () -> {
                view.publish(ALONE, 7, false);
                view.deferLocalReads(9);
            };
            AtomicLong seen = new AtomicLong();
            Step loop = () -> seen.set(view.localReadsFrom());
            return new Race(List.of(core, loop), () -> {
                assertThat(seen.get()).as("the index that permits local reads").isIn(Long.MAX_VALUE, 7L, 9L);
                assertThat(view.localReadsFrom()).isEqualTo(9);
            });
        });
    }

    @Test
    void whoeverHasSeenASecondVoterReadsLocallyNoMore() throws Exception {
        Interleavings.explore(1_000, () -> {
            LeaderView view = view(ALONE, 7);
            Step core = () -> {
                view.publish(WITH_VOTERS, 8, false);
                view.deferLocalReads(9);
            };
            AtomicLong seen = new AtomicLong(Long.MAX_VALUE);
            Step loop = () -> {
                if (!view.leadership().leadsAlone()) seen.set(view.localReadsFrom());
            };
            return new Race(List.of(core, loop), () -> {
                assertThat(seen).as("local reads beside a second voter").hasValue(Long.MAX_VALUE);
                assertThat(view.localReadsFrom()).isEqualTo(Long.MAX_VALUE);
            });
        });
    }

    @Test
    void aLeaderThatIsLostAndReplacedDuringOneWriteIsNeverMissed() throws Exception {
        Interleavings.explore(1_000, () -> {
            LeaderView view = view(new Leadership(2, false, 2, false), 3);
            Step core = () -> {
                view.publish(new Leadership(0, false, 3, false), 3, true);
                view.publish(new Leadership(3, false, 3, false), 3, true);
                view.logStored();
            };
            AtomicBoolean missed = new AtomicBoolean();
            Step loop = () -> missed.set(view.missesLeader());
            return new Race(
                    List.of(core, loop),
                    () -> assertThat(missed).as("the leader is missed").isFalse());
        });
    }
}
