package io.binnacle.rpc.netty;

import io.binnacle.rpc.Intake;
import io.binnacle.rpc.Loop;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one HTTP/2 connection that need a turn of an {@link Intake}. Only the oldest asks for one, so that
 * connections take turns. The others stay in the client as far as the protocol allows:
 *
 * <ul>
 *   <li>A stream's window is not refilled before its turn.
 *   <li>First windows alone could fill the heap. So while many wait, or the buffers are half full, all streams get a
 *       narrow one.
 *   <li>While the buffers are half full, the socket is not read unless a request has its turn.
 *   <li>If what was sent before that takes a third quarter, its stream is refused, which spares the connection.
 * </ul>
 *
 * Owned by the connection's loop.
 */
final class Uploads {

    /** Enough to fill a link. More at once would only make each request take longer. */
    private static final int ARRIVING_BYTES_MAX = 4 << 20;
    /** The first windows of this many streams take a MiB. */
    private static final int CROWD = 16;

    private final ReceiveWindows windows;
    private final ReadGate reads;
    private final BufferBudget budget;
    private final SequencedSet<Upload> waiting = new LinkedHashSet<>(0);
    private long arrivingBytes;
    private boolean advancing;

    Uploads(ReceiveWindows windows, ReadGate reads, BufferBudget budget) {
        this.windows = windows;
        this.reads = reads;
        this.budget = budget;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    private void advance() {
        if (advancing) return; // a request that has arrived whole ends within this loop
        advancing = true;
        while (!waiting.isEmpty() && waiting.getFirst().ask())
            waiting.getFirst().read();
        advancing = false;
        boolean tight = !waiting.isEmpty() && budget.exceeds(2);
        if (tight || waiting.size() >= CROWD) windows.narrow(true);
        reads.pause(tight && arrivingBytes == 0);
    }

    /** One request, from its length prefix until the service has seen it. */
    final class Upload {
        private final Intake intake;
        private final Loop loop;
        private final int bytes;
        private final Runnable then;
        private Intake.@Nullable Turn turn;
        private boolean arriving;

        Upload(Intake intake, Loop loop, int bytes, Runnable then) {
            this.intake = intake;
            this.loop = loop;
            this.bytes = bytes;
            this.then = then;
        }

        /** Runs {@code then} when it is the request's turn, which may be at once. */
        void begin() {
            waiting.add(this);
            advance();
        }

        private boolean ask() {
            if (turn != null || arrivingBytes >= ARRIVING_BYTES_MAX) return false;
            turn = intake.new Turn(loop, bytes, () -> {
                read();
                advance();
            });
            return turn.begin();
        }

        private void read() {
            waiting.remove(this);
            arriving = true;
            arrivingBytes += bytes;
            then.run();
        }

        /** Whether it must be refused, now that this much of it has come. */
        boolean overflows(int heldBytes) {
            return !arriving && heldBytes > ReceiveWindows.NARROW_BYTES && budget.exceeds(3);
        }

        /** Call once, when the service has seen the request or its call has ended. */
        void end() {
            if (turn != null) turn.end();
            if (arriving) arrivingBytes -= bytes;
            waiting.remove(this);
            advance();
            if (waiting.isEmpty() && !budget.exceeds(2)) windows.narrow(false);
        }
    }
}
