package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.sim.client.LeaseLog;
import io.binnacle.sim.world.Violation;
import org.junit.jupiter.api.Test;

final class LeaseCheckTest {

    private static final long SECOND = 1_000_000_000L;

    private final LeaseLog log = new LeaseLog();

    private void check() {
        LeaseCheck.check(log, 0.04);
    }

    @Test
    void aLeaseThatGoesBeforeItsTimeIsFound() {
        log.add(new LeaseLog.Promised(1, SECOND, 2));
        log.add(new LeaseLog.Gone(1, 3 * SECOND - SECOND / 5, "time-to-live"));

        assertThatThrownBy(this::check).isInstanceOf(Violation.class).hasMessageContaining("too early");
    }

    @Test
    void aLeaseThatComesBackIsFound() {
        log.add(new LeaseLog.Promised(1, 0, 2));
        log.add(new LeaseLog.Gone(1, 3 * SECOND, "time-to-live"));
        log.add(new LeaseLog.There(1, 4 * SECOND));

        assertThatThrownBy(this::check).isInstanceOf(Violation.class).hasMessageContaining("reappeared");
    }

    @Test
    void aKeepAliveOfALeaseThatWasGoneIsFound() {
        log.add(new LeaseLog.Promised(1, 0, 2));
        log.add(new LeaseLog.Gone(1, 3 * SECOND, "its keys were deleted"));
        log.add(new LeaseLog.Promised(1, 4 * SECOND, 2));

        assertThatThrownBy(this::check).isInstanceOf(Violation.class).hasMessageContaining("kept alive");
    }

    @Test
    void aLeaseThatDoesNotEndInSteadyTimesIsFound() {
        log.add(new LeaseLog.Begun(1, SECOND));
        log.add(new LeaseLog.Promised(1, 0, 3));
        log.add(new LeaseLog.There(1, 6 * SECOND));
        LeaseCheck.checkEnds(log, 0, 0, SECOND);

        log.add(new LeaseLog.There(1, 6 * SECOND + 1));
        LeaseCheck.checkEnds(log, 0, SECOND + 1, SECOND); // passes if a new leader reset the lease
        assertThatThrownBy(() -> LeaseCheck.checkEnds(log, 0, 0, SECOND))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("should have expired");
    }
}
