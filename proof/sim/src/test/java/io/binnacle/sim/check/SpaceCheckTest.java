package io.binnacle.sim.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.SpaceLog;
import io.binnacle.sim.world.Violation;
import org.junit.jupiter.api.Test;

final class SpaceCheckTest {

    private final Story story = new Story();
    private final SpaceLog log = new SpaceLog();

    private void check() {
        SpaceCheck.check(story.operations, log);
    }

    private void noSpace(Message request) {
        Operation operation = new Operation(1, request, 11);
        operation.failed(new Status(Code.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"), 12);
        story.operations.add(operation);
    }

    @Test
    void aReadThatIsRefusedIsFound() {
        noSpace(Story.get("k"));

        assertThatThrownBy(this::check).isInstanceOf(Violation.class).hasMessageContaining("takes no space");
    }

    @Test
    void aPutThatIsAcceptedInSpiteOfTheAlarmIsFound() {
        log.add(new SpaceLog.Full(10, 20));
        story.done(Story.put("k", "a"), 11, 12);

        assertThatThrownBy(this::check).isInstanceOf(Violation.class).hasMessageContaining("with an alarm");
    }
}
