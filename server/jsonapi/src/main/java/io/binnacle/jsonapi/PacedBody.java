package io.binnacle.jsonapi;

import io.binnacle.base.Check;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Intake;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pauses a large body until it has its turn of an {@link Intake}. Confined to the exchange's event loop. */
final class PacedBody {

    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,9}");

    private final HttpExchange exchange;
    private final @Nullable Intake intake;
    /** Null if the method has no intake, or the body is declared to be small. */
    private final Intake.@Nullable Turn turn;

    private int arrivedBytes;
    private boolean asked;
    private boolean waiting;
    private @Nullable Runnable afterBody;

    /** A body of unknown length counts as {@code bytesMax}. */
    PacedBody(HttpExchange exchange, @Nullable Intake intake, int bytesMax) {
        this.exchange = exchange;
        this.intake = intake;
        String length = intake == null ? null : exchange.headers().get("content-length");
        boolean known = length != null && LENGTH.matcher(length).matches();
        int bytes = known ? Math.min(Integer.parseInt(length), bytesMax) : bytesMax;
        this.turn = intake == null || bytes < Intake.PACED_BYTES_MIN
                ? null
                : intake.new Turn(exchange.loop(), bytes, this::given, () -> {});
    }

    /** Call for each chunk. The beginning is read without a turn, unless others wait or memory is short. */
    void arrived(int bytes) {
        if (turn == null || waiting) return;
        arrivedBytes += bytes;
        turn.progressed();
        if (!asked && arrivedBytes < (maySample() ? Intake.SAMPLE_BYTES : Intake.PACED_BYTES_MIN)) return;
        boolean changesLane = turn.provesSlow(arrivedBytes);
        if ((changesLane || !asked) && !ask(turn)) exchange.pauseBody(true);
    }

    private boolean maySample() {
        return Check.present(intake).isOpen() && exchange.loop().hasRoomFor(Intake.SAMPLE_BYTES, 0);
    }

    /** Call at the end of the body. {@code then} runs when the request may be handled. */
    void complete(Runnable then) {
        afterBody = then;
        if (turn != null && !asked && arrivedBytes >= Intake.PACED_BYTES_MIN) ask(turn);
        if (!waiting) handle(then);
    }

    private boolean ask(Intake.Turn own) {
        asked = true;
        waiting = !own.begin();
        return !waiting;
    }

    private void given() {
        waiting = false;
        arrivedBytes = 0;
        if (afterBody == null) {
            exchange.pauseBody(false);
        } else {
            handle(afterBody);
        }
    }

    private void handle(Runnable request) {
        request.run();
        end();
    }

    /** Call when the call has ended. */
    void end() {
        if (turn != null) turn.end();
    }
}
