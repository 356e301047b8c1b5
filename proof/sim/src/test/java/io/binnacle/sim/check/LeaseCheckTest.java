package io.binnacle.sim.check;

import io.binnacle.sim.client.LeaseFact;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeaseCheckTest {

    private static final long SECOND = 1_000_000_000L;

    private final List<LeaseFact> log = new ArrayList<>();

    private void finds(String what) {
        Story.finds(() -> LeaseCheck.check(log, 0.04), what);
    }

    @Test
    void aLeaseThatGoesBeforeItsTimeIsFound() {
        log.add(new LeaseFact.Promised(1, SECOND, 2));
        log.add(new LeaseFact.Gone(1, 3 * SECOND - SECOND / 5, "time-to-live"));

        finds("too early");
    }

    @Test
    void aLeaseThatComesBackIsFound() {
        log.add(new LeaseFact.Promised(1, 0, 2));
        log.add(new LeaseFact.Gone(1, 3 * SECOND, "time-to-live"));
        log.add(new LeaseFact.There(1, 4 * SECOND));

        finds("reappeared");
    }

    @Test
    void aKeepAliveOfALeaseThatWasGoneIsFound() {
        log.add(new LeaseFact.Promised(1, 0, 2));
        log.add(new LeaseFact.Gone(1, 3 * SECOND, "its keys were deleted"));
        log.add(new LeaseFact.Promised(1, 4 * SECOND, 2));

        finds("kept alive");
    }

    @Test
    void aLeaseThatDoesNotEndInSteadyTimesIsFound() {
        log.add(new LeaseFact.Begun(1, SECOND));
        log.add(new LeaseFact.Promised(1, 0, 3));
        log.add(new LeaseFact.There(1, 6 * SECOND));
        LeaseCheck.checkEnds(log, 0, 0, SECOND);

        log.add(new LeaseFact.There(1, 6 * SECOND + 1));
        LeaseCheck.checkEnds(log, 0, SECOND + 1, SECOND); // passes if a new leader reset the lease
        Story.finds(() -> LeaseCheck.checkEnds(log, 0, 0, SECOND), "should have expired");
    }
}
