package io.binnacle.jsonapi;

import io.binnacle.base.Check;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Intake;
import io.binnacle.rpc.RoomWait;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Pauses a large body twice: until the buffers have room for its beginning, and after that until it has its turn of an
 * {@link Intake}. Confined to the exchange's event loop.
 */
final class PacedBody {
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,9}");

    /** A slow body may be paused only after all that its socket held, in a buffer that grows by doubling. */
    private static final int BEGINNING_BYTES_MAX = 256 << 10;

    private final HttpExchange exchange;
    private final RoomWait room;
    private final IntConsumer reserve;
    private final boolean lengthKnown;
    private final int beginningBytes;
    /** Null if the method has no intake, or the body is declared to be small. */
    private final Intake.@Nullable Turn turn;

    private int arrivedBytes;
    private boolean reserved;
    private boolean waiting;
    private @Nullable Runnable afterBody;

    /** A body of unknown length counts as {@code bytesMax}. {@code reserve} counts bytes against the connection. */
    PacedBody(HttpExchange exchange, Call call, @Nullable Intake intake, int bytesMax, IntConsumer reserve) {
        this.exchange = exchange;
        this.room = new RoomWait(call);
        this.reserve = reserve;
        String length = intake == null ? null : exchange.headers().get("content-length");
        this.lengthKnown = length != null && LENGTH.matcher(length).matches();
        int bytes = length != null && lengthKnown ? Math.min(Integer.parseInt(length), bytesMax) : bytesMax;
        this.beginningBytes = Math.min(bytes, BEGINNING_BYTES_MAX);
        this.turn = intake == null || bytes < Call.LARGE_BYTES
                ? null
                : intake.new Turn(exchange.loop(), bytes, this::given, () -> {});
    }

    /** Call for each chunk. */
    void arrived(int bytes) {
        if (turn == null || waiting) return;
        arrivedBytes += bytes;
        turn.progressed();
        if (!reserved && (lengthKnown || arrivedBytes >= Call.LARGE_BYTES)) findRoom();
        if (waiting || (!turn.hasBegun() && arrivedBytes < Intake.SAMPLE_BYTES)) return;
        if (turn.provesSlow(arrivedBytes) || !turn.hasBegun()) pause(!turn.begin());
    }

    private void findRoom() {
        if (exchange.ended()) return;
        reserved = room.admits(beginningBytes, this::findRoom);
        if (reserved) reserve.accept(beginningBytes);
        if (reserved && waiting) {
            Check.present(turn).restartClock();
            given();
        } else {
            pause(!reserved);
        }
    }

    private void pause(boolean wanted) {
        if (wanted != waiting && afterBody == null) exchange.pauseBody(wanted);
        waiting = wanted;
    }

    /** Call at the end of the body. {@code then} runs when the request may be handled. */
    void complete(Runnable then) {
        afterBody = then;
        if (waiting) return;
        waiting = turn != null && reserved && !turn.hasBegun() && !turn.begin();
        if (waiting) return;
        then.run();
        end();
    }

    private void given() {
        pause(false);
        arrivedBytes = 0;
        if (afterBody != null) complete(afterBody);
    }

    /** Call when the call has ended. */
    void end() {
        if (turn != null) turn.end();
    }
}
