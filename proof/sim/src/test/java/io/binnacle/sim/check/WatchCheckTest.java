package io.binnacle.sim.check;

import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.binnacle.sim.client.WatchLog;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class WatchCheckTest {

    private final Story story = new Story();
    private final Set<Long> compactions = new HashSet<>();
    private WatchLog log = new WatchLog(
            "w",
            WatchCreateRequest.newBuilder()
                    .setKey(Story.bytes("a"))
                    .setRangeEnd(Story.bytes("c"))
                    .setPrevKv(true)
                    .build());

    @BeforeEach
    void aStoreWithAHistory() {
        story.happens(Story.put("a", "1")); // 2
        story.happens(Story.put("b", "2")); // 3
        story.happens(Story.put("x", "3")); // 4: out of range
        story.happens(Story.delete("a", "c")); // 5: two events
        story.happens(Story.put("a", "4")); // 6
        log.add(new WatchLog.Created(2));
    }

    private void passes() {
        WatchCheck.check(story.history, compactions, log, true);
    }

    private void finds(String what) {
        Story.finds(this::passes, what);
    }

    @Test
    void aLostEventIsFound() {
        log.add(story.events(2));
        log.add(story.events(5, 6));

        finds("instead of");
    }

    @Test
    void anEventToldTwiceIsFound() {
        log.add(story.events(2, 3));
        log.add(story.events(3, 5, 6));

        finds("instead of");
    }

    @Test
    void eventsOutOfOrderAreFound() {
        log.add(story.events(3));
        log.add(story.events(2));

        finds("instead of");
    }

    @Test
    void theEndOfTheAccountMustBeThere() {
        log.add(story.events(2, 3, 5));

        finds("never received");
    }

    @Test
    void progressAheadOfEventsIsFound() {
        log.add(story.events(2, 3));
        log.add(new WatchLog.Progress(5));
        log.add(story.events(5, 6));

        finds("ahead of");
    }

    @Test
    void aRevisionCutInTwoIsFound() {
        log.add(story.events(2, 3));
        WatchLog.Events both = story.events(5);
        log.add(new WatchLog.Events(6, both.events().subList(0, 1), false, 0));
        log.add(new WatchLog.Events(6, both.events().subList(1, 2), false, 0));
        log.add(story.events(6));

        finds("in the middle of a revision");
    }

    @Test
    void aRevisionOfWhichAPartWasLostMayComeAgain() {
        log.add(story.events(2, 3));
        log.add(new WatchLog.Events(6, story.events(5).events().subList(0, 1), true, 0));
        log.add(new WatchLog.Created(log.nextRevision()));
        log.add(story.events(5, 6));
        passes();

        log.add(new WatchLog.Created(5));
        log.add(story.events(5, 6));
        finds("instead of");
    }

    @Test
    void aFilteredWatcherMustNotHearOfWhatItDoesNotWant() {
        log = new WatchLog(
                "w", log.request().toBuilder().addFilters(FilterType.NODELETE).build());
        log.add(new WatchLog.Created(2));
        log.add(story.events(2, 3, 5));

        finds("instead of");
    }

    @Test
    void afterACompactionItMayGoOnFromThereAndNotFromLater() {
        log.add(new WatchLog.Compacted(5));
        log.add(story.events(5, 6));
        passes();

        log = new WatchLog("w", log.request());
        log.add(new WatchLog.Created(2));
        log.add(new WatchLog.Compacted(5));
        log.add(story.events(6));
        finds("instead of");
    }

    @Test
    void aChangeThatItsOwnRevisionReplacesMayBeMissingOnlyAtACompaction() {
        story.happens(TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(Story.put("b", "5")))
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(Story.delete("b", "c")))
                .build());
        log.add(story.events(2, 3, 5, 6));
        log.add(new WatchLog.Events(7, story.history.changes(7).subList(1, 2), false, 0));
        finds("instead of");

        compactions.add(7L);

        passes();
    }

    @Test
    void progressBeyondTheHistoryIsFound() {
        log.add(story.events(2, 3, 5, 6));
        log.add(new WatchLog.Progress(7));

        finds("beyond");
    }
}
