package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.RightsPeriod;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RightsCheckTest {

    private static final String KEY = RightsPeriod.KEYS + "0";

    private final Story story = new Story();
    private final List<RightsPeriod> log = new ArrayList<>();

    private void check() {
        RightsCheck.check(story.history, story.operations, log);
    }

    private void denied(long called, long returned) {
        Operation operation = new Operation(1, Story.put(KEY, "x"), called);
        operation.failed(new Status(Code.PERMISSION_DENIED, "etcdserver: permission denied"), returned);
        story.operations.add(operation);
    }

    @Test
    void whatIsAcceptedAfterTheLossOfARightIsFound() {
        log.add(new RightsPeriod(false, 10, 20, 1, 1));
        story.done(Story.get(KEY), 11, 12);

        assertThatThrownBy(this::check)
                .isInstanceOf(Violation.class)
                .hasMessageContaining("accepted without permission");
    }

    @Test
    void aWriteOfWhichNobodyHeardIsFoundInTheHistory() {
        log.add(new RightsPeriod(false, 10, 20, 1, 2));
        story.happens(Story.put(KEY, "a"));
        story.unknown(Story.put(KEY, "a"), 9);

        assertThatThrownBy(this::check)
                .isInstanceOf(Violation.class)
                .hasMessageContaining("revision 2 was written without permission");
    }

    @Test
    void aRightThatHelpsNobodyIsFound() {
        log.add(new RightsPeriod(true, 10, 20, 1, 1));
        denied(11, 12);

        assertThatThrownBy(this::check).isInstanceOf(Violation.class).hasMessageContaining("despite having permission");
    }
}
