package io.binnacle.sim.check;

import io.binnacle.base.Code;
import io.binnacle.sim.client.RightsPeriod;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RightsCheckTest {

    private static final String KEY = RightsPeriod.KEYS + "0";

    private final Story story = new Story();
    private final List<RightsPeriod> log = new ArrayList<>();

    private void finds(String what) {
        Story.finds(() -> RightsCheck.check(story.history, story.operations, log), what);
    }

    @Test
    void whatIsAcceptedAfterTheLossOfARightIsFound() {
        log.add(new RightsPeriod(false, 10, 20, 1, 1));
        story.done(Story.get(KEY), 11, 12);

        finds("accepted without permission");
    }

    @Test
    void aWriteOfWhichNobodyHeardIsFoundInTheHistory() {
        log.add(new RightsPeriod(false, 10, 20, 1, 2));
        story.happens(Story.put(KEY, "a"));
        story.unknown(Story.put(KEY, "a"), 9);

        finds("revision 2 was written without permission");
    }

    @Test
    void aRightThatHelpsNobodyIsFound() {
        log.add(new RightsPeriod(true, 10, 20, 1, 1));
        story.failed(Story.put(KEY, "x"), Code.PERMISSION_DENIED, "etcdserver: permission denied", 11, 12);

        finds("despite having permission");
    }
}
