package io.binnacle.jsonapi;

import io.binnacle.rpc.Call;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Intake;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Pauses a large body until it has its turn of an {@link Intake}. It waits for nothing else. Its beginning is read
 * without a turn, and a slow one gives its turn up, as long as the intake lets it keep what it holds. Confined to the
 * exchange's event loop.
 */
final class PacedBody {
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,9}");
    private static final int UNKNOWN = Integer.MAX_VALUE;

    private final HttpExchange exchange;
    private final int length;
    /** Null if the method has no intake, or the body is declared to be small. */
    private final Intake.@Nullable Turn turn;

    private int arrivedBytes;
    /** What had arrived when the last wait ended. */
    private int earlierBytes;

    private int heldBytes;
    private boolean waiting;
    private boolean paused;
    private @Nullable Runnable afterBody;

    /** A body of unknown length counts as {@code bytesMax}. */
    PacedBody(HttpExchange exchange, @Nullable Intake intake, int bytesMax) {
        this.exchange = exchange;
        String declared = intake == null ? null : exchange.headers().get("content-length");
        this.length = declared != null && LENGTH.matcher(declared).matches() ? Integer.parseInt(declared) : UNKNOWN;
        this.turn = intake == null || length < Call.LARGE_BYTES
                ? null
                : intake.new Turn(exchange.loop(), Math.min(length, bytesMax), true, this::given, () -> {});
    }

    /** Call for each chunk, with the heap that the body now takes. */
    void arrived(int bytes, int held) {
        if (turn == null) return;
        arrivedBytes += bytes;
        heldBytes = held;
        if (waiting || !isLarge()) return;
        turn.progressed();
        boolean slow = arrivedBytes < length && turn.provesSlow(arrivedBytes - earlierBytes);
        if (turn.isOpen() && !(slow && turn.tryKeep(held))) return;
        if (slow) {
            turn.changeLane();
        } else if (arrivedBytes < Intake.SAMPLE_BYTES && turn.tryKeep(2L * held)) {
            return; // the transport at most doubles a beginning with its next chunk
        }
        ask(turn);
        paused = waiting;
        if (paused) exchange.pauseBody(true);
    }

    private boolean isLarge() {
        return length != UNKNOWN || arrivedBytes >= Call.LARGE_BYTES;
    }

    private void ask(Intake.Turn own) {
        waiting = !own.begin();
        if (waiting) own.keep(heldBytes);
    }

    /** Call at the end of the body. {@code then} runs when the request may be handled. */
    void complete(Runnable then) {
        afterBody = then;
        if (turn != null && !turn.isOpen() && isLarge()) ask(turn);
        if (waiting) return;
        then.run();
        end();
    }

    private void given() {
        waiting = false;
        earlierBytes = arrivedBytes;
        if (paused) exchange.pauseBody(false);
        paused = false;
        if (afterBody != null) complete(afterBody);
    }

    /** Call when the call has ended. */
    void end() {
        if (turn != null) turn.end();
    }
}
