package io.binnacle.raft.confchange;

import io.binnacle.raft.script.Changes;
import io.binnacle.raft.script.Describe;
import io.binnacle.raft.script.Script;
import io.binnacle.raft.tracker.Tracker;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replays membership changes recorded from etcd's raft. */
final class ConfChangeScriptTest {

    @Test
    void everyRecordedMembershipChangeIsReproduced() throws IOException {
        for (Script script : Script.recorded("confchange", 9)) {
            Tracker tracker = new Tracker(10, Long.MAX_VALUE);
            script.replay(step -> run(step, tracker, script.steps().indexOf(step)));
        }
    }

    private static String run(Script.Step step, Tracker tracker, long lastIndex) {
        List<ConfChangeSingle> changes = Changes.parse(step.input());
        Changer changer = new Changer(tracker, lastIndex);
        try {
            Changer.Changed changed = switch (step.command()) {
                case "simple" -> changer.simple(changes);
                case "enter-joint" -> changer.enterJoint(step.flag("autoleave"), changes);
                case "leave-joint" -> changer.leaveJoint();
                default -> throw new IllegalStateException(step.command());
            };
            tracker.switchTo(changed.configuration(), changed.progress());
            return changed.configuration() + "\n"
                    + Describe.progress(changed.progress()).stripTrailing();
        } catch (IllegalArgumentException refused) {
            return String.valueOf(refused.getMessage());
        }
    }
}
