package io.binnacle.raft.core;

import io.binnacle.raft.script.Script;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Behaviour recorded from etcd's raft, message for message and log line for log line. */
final class InteractionScriptTest {

    @Test
    void everyRecordedInteractionIsReproducedWithItsLogLines() throws IOException {
        for (Script script : Script.recorded("interaction", 28)) script.replay(new InteractionScript()::run);
    }
}
