package io.binnacle.member.state.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.AutopilotStatus.Taken;
import io.binnacle.api.status.Space;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AutopilotTest {
    private static final long SECOND = 1_000_000_000L;

    private final SimTime time = new SimTime();

    private Autopilot in(Mode mode) {
        return new Autopilot(new AutopilotSettings(mode, SECOND), new SimClock(time, 1_700_000_000_000L));
    }

    private int actsInAMinute(Autopilot autopilot) {
        int acts = 0;
        for (int step = 0; step < 600; step++) {
            time.advance(SECOND / 10);
            if (autopilot.take(Action.HAND_OVER, "seen " + acts)) acts++;
        }
        return acts;
    }

    @Test
    void offAllowsNothing() {
        Autopilot off = in(Mode.OFF);

        assertThat(actsInAMinute(off)).isZero();
        assertThat(Action.values()).noneMatch(action -> off.take(action, "why not"));
        assertThat(off.recent()).isEmpty();
    }

    @Test
    void actionsRestAreAllCountedAndOnlyTheLastAreListed() {
        Autopilot self = in(Mode.SELF);

        assertThat(actsInAMinute(self)).isEqualTo(60);
        assertThat(self.count(Action.HAND_OVER)).isEqualTo(60);
        assertThat(self.recent()).hasSize(32).last().extracting(Taken::reason).isEqualTo("seen 59");
        assertThat(self.take(Action.DISARM, "another kind has its own rest")).isTrue();
    }

    @Test
    void theStatusSurvivesItsPageAndAnotherPageIsRefused() throws BadJson {
        Autopilot full = in(Mode.FULL);
        full.take(Action.HAND_OVER, "\"quoted\"\n<é>");
        full.report(new Space(9, -3, Duration.ofMinutes(2), List.of(new Space.Prefix("/a/", 1, 2, 0, true))));

        String page = full.status().write(new JsonWriter(new StringBuilder())).toString();

        assertThat(AutopilotStatus.parse(page)).isEqualTo(full.status());
        assertThatThrownBy(() -> AutopilotStatus.parse("{}")).isInstanceOf(BadJson.class);
    }
}
