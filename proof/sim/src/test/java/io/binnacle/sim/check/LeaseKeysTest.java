package io.binnacle.sim.check;

import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.sim.client.LeaseFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LeaseKeysTest {

    private static final long LEASE = 7;

    private final Story story = new Story();
    private final List<LeaseFact> log = new ArrayList<>();

    private void check(boolean whole) {
        LeaseKeys.check(story.history, story.operations, story.findings(), log, whole);
    }

    private void finds(boolean whole) {
        Story.finds(() -> check(whole), "attached to lease 7");
    }

    @Test
    void aKeyThatIsLeftInTheEndThoughItsLeaseIsGoneIsFound() {
        story.done(Story.put("a", "1", LEASE), 0, 10);
        log.add(new LeaseFact.Gone(LEASE, 20, "revoke"));
        check(false);

        finds(true);
    }

    @Test
    void aKeyThatIsReadAfterItsLeaseWasGoneIsFound() {
        story.done(Story.put("a", "1", LEASE), 0, 10);
        log.add(new LeaseFact.Gone(LEASE, 20, "revoke"));
        var pair = Objects.requireNonNull(story.history.at("a", 2));
        story.answered(Story.get("a"), Story.found(pair), 2, 15, 30);
        story.answered(Story.get("a").toBuilder().setSerializable(true).build(), Story.found(pair), 2, 21, 30);
        check(false);

        story.answered(Story.get("a"), Story.found(pair), 2, 21, 30);
        finds(false);
    }

    @Test
    void aPutWithALeaseThatWasGoneBeforeTheCallIsFound() {
        log.add(new LeaseFact.Gone(LEASE, 20, "time-to-live"));
        story.done(Story.put("a", "1", LEASE), 15, 30);
        check(false);

        story.done(Story.put("a", "2", LEASE), 31, 40);
        finds(false);
    }

    @Test
    void aPutThatNobodyHeardOfIsFoundWhereItsLeaseHasTakenItsKeysAlong() {
        story.done(Story.put("a", "1", LEASE), 0, 10);
        story.happens(Story.delete("a", "b"));
        check(true);

        story.unknown(Story.put("b", "1", LEASE), 20);
        story.happens(Story.put("b", "1", LEASE));
        finds(false);
    }

    @Test
    void aKeyThatALeaseNeverHadIsFound() {
        story.happens(Story.put("a", "1", 7));
        story.happens(Story.put("a", "1"));
        var old = LeaseTimeToLiveResponse.newBuilder().setID(7).addKeys(Story.bytes("a"));
        LeaseKeys.checkTold(story.history, List.of(old.build()));

        Story.finds(
                () -> LeaseKeys.checkTold(story.history, List.of(old.setID(8).build())), "never had");
    }
}
