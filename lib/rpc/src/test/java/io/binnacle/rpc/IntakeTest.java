package io.binnacle.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class IntakeTest {

    private static final int ROOM_BYTES = 1_000_000;

    private final ManualLoop loop = new ManualLoop();
    private final Intake intake = new Intake(ROOM_BYTES);

    private Intake.Turn slowTurn(int bytes, Runnable given) {
        Intake.Turn turn = intake.new Turn(loop, bytes, false, given, () -> {});
        turn.changeLane();
        return turn;
    }

    @Test
    void slowRequestsCannotArriveFasterThanTheServiceReleasesThem() {
        int bytes = ROOM_BYTES / 10;
        int held = 0;

        for (Intake.Turn turn = slowTurn(bytes, () -> {});
                held < 10 * ROOM_BYTES && turn.begin();
                turn = slowTurn(bytes, () -> {})) {
            intake.hold(bytes);
            turn.end();
            held += bytes;
        }

        assertThat(held).isEqualTo(ROOM_BYTES * 3 / 2);
    }

    @Test
    void aSlowRequestGetsItsTurnAsSoonAsEitherLaneMakesRoom() {
        AtomicInteger given = new AtomicInteger();
        intake.hold(ROOM_BYTES);
        intake.hold(300_000);
        Intake.Turn first = slowTurn(300_000, () -> {});
        assertThat(first.begin()).isTrue();
        assertThat(slowTurn(300_000, given::incrementAndGet).begin()).isFalse();
        assertThat(slowTurn(300_000, given::incrementAndGet).begin()).isFalse();

        first.end();
        loop.turn();
        assertThat(given).hasValue(1);

        intake.release(300_000);
        loop.turn();
        assertThat(given).hasValue(2);
    }

    @Test
    void quickRequestsThatAreStillArrivingKeepNoSlowOneOut() {
        assertThat(intake.new Turn(loop, 2 * ROOM_BYTES, true, () -> {}, () -> {}).begin())
                .isTrue();

        assertThat(slowTurn(ROOM_BYTES, () -> {}).begin()).isTrue();
    }

    @Test
    void aSlowRequestGetsItsTurnAlthoughQuickOnesOverdrawTheirLaneAgainAtOnce() {
        int bytes = 2 * ROOM_BYTES;
        AtomicBoolean given = new AtomicBoolean();
        intake.hold(bytes);
        assertThat(intake.new Turn(loop, bytes, false, () -> {}, () -> {}).begin())
                .isFalse();
        assertThat(slowTurn(bytes, () -> given.set(true)).begin()).isFalse();

        intake.release(bytes);
        loop.turn();

        assertThat(given).isTrue();
    }
}
