package io.binnacle.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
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
