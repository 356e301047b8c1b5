package io.binnacle.sim.check;

import io.binnacle.base.Code;
import io.binnacle.sim.client.SpaceLog;
import org.junit.jupiter.api.Test;

final class SpaceCheckTest {

    private final Story story = new Story();
    private final SpaceLog log = new SpaceLog();

    private void finds(String what) {
        Story.finds(() -> SpaceCheck.check(story.operations, log), what);
    }

    @Test
    void aReadThatIsRefusedIsFound() {
        story.failed(Story.get("k"), Code.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded", 11, 12);

        finds("takes no space");
    }

    @Test
    void aPutThatIsAcceptedInSpiteOfTheAlarmIsFound() {
        log.add(new SpaceLog.Full(10, 20));
        story.done(Story.put("k", "a"), 11, 12);

        finds("with an alarm");
    }
}
