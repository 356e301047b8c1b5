package io.binnacle.sim.check;

import io.binnacle.sim.client.Claim;
import io.binnacle.sim.client.LeaseFact;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClaimCheckTest {

    private static final long SECOND = 1_000_000_000L;

    private final Story story = new Story();
    private final List<Claim> log = new ArrayList<>();
    private final List<LeaseFact> leases = new ArrayList<>();

    private void finds(String what) {
        Story.finds(() -> ClaimCheck.check(story.history, log, leases, 0.04), what);
    }

    /** A client joins a queue with a 5 s lease that is granted immediately. */
    private void enters(String key, long lease) {
        leases.add(new LeaseFact.Promised(lease, 0, 5));
        story.happens(Story.put(key, "", lease));
    }

    private void claims(String name, String key, long lease, long revision, long from) {
        log.add(new Claim(name, Story.bytes(key), lease, revision, from));
    }

    @Test
    void twoWhoHoldALockAtOnceAreFound() {
        enters("lock/a", 1);
        claims("lock", "lock/a", 1, 2, SECOND);
        story.happens(Story.delete("lock/a", ""));
        enters("lock/b", 2);
        claims("lock", "lock/b", 2, 4, 2 * SECOND);

        finds("two holders overlap for 2800 ms");
    }

    @Test
    void aLockThatSomebodyOlderWaitsForIsFound() {
        enters("lock/a", 1);
        enters("lock/b", 2);
        claims("lock", "lock/b", 2, 3, SECOND);

        finds("not the oldest");
    }

    @Test
    void aLeaderWhoseKeyWentWhileItWaitedIsFound() {
        enters("lead/a", 1);
        enters("lead/b", 2);
        story.happens(Story.delete("lead/b", ""));
        story.happens(Story.delete("lead/a", ""));
        claims("lead", "lead/b", 2, 0, 6 * SECOND);

        finds("not the oldest");
    }
}
