package io.binnacle.rpc.netty;

import io.binnacle.rpc.Intake;
import io.binnacle.rpc.Loop;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * The requests of one HTTP/2 connection that need a turn of an {@link Intake}. Only the oldest asks for one, so that
 * connections get equal shares, but a modest one may pass. The others stay in the client as far as the protocol allows:
 *
 * <ul>
 *   <li>A stream's window is not refilled before its turn.
 *   <li>First windows alone could fill the heap. So while many wait, or any waits and the buffers are half full, all
 *       streams get a narrow one.
 *   <li>If what was sent before that fills a third quarter, its stream is refused. gRPC's clients then send it again,
 *       unless it is very long.
 * </ul>
 *
 * The socket is always read, since it also carries renewals of leases. The handlers of plain HTTP requests ask for
 * turns themselves, but their {@linkplain Body bodies} narrow the windows too. Owned by the connection's loop.
 */
final class Uploads {

    /** Enough to fill a link. More at once would only make each request take longer. */
    private static final int ARRIVING_BYTES_MAX = 4 << 20;
    /** The first windows of this many streams take a MiB. */
    private static final int CROWD = 16;

    private final ReceiveWindows windows;
    private final BufferBudget.Account account;
    /** Those whose beginning is still coming. Unless memory is short, they ask for no turn before it is there. */
    private final SequencedSet<Upload> sampling = new LinkedHashSet<>(0);

    private final SequencedSet<Upload> waiting = new LinkedHashSet<>(0);
    private long arrivingBytes;
    private boolean advancing;
    private int bodies;
    private int pausedBodies;

    Uploads(ReceiveWindows windows, BufferBudget.Account account) {
        this.windows = windows;
        this.account = account;
    }

    boolean anyWaits() {
        return !waiting.isEmpty();
    }

    private void advance() {
        if (advancing) return; // a request that has arrived whole ends within this loop
        advancing = true;
        while (!waiting.isEmpty() && waiting.getFirst().ask()) {
            waiting.getFirst().read();
        }
        advancing = false;
        boolean waits = !waiting.isEmpty() || pausedBodies > 0;
        account.waits(waits);
        if (waiting.size() + bodies >= CROWD || (waits && account.allExceed(2))) narrow();
    }

    private void narrow() {
        windows.narrow(true);
        if (sampling.isEmpty()) return;
        List.copyOf(sampling).forEach(Upload::queue); // the rest of their beginnings will not come
        advance();
    }

    private void widenIfIdle() {
        if (waiting.isEmpty() && bodies == 0 && !account.allExceed(2)) windows.narrow(false);
    }

    /** The large body of a plain HTTP request, until it has been read or its exchange has ended. */
    final class Body {
        private boolean paused;

        Body() {
            bodies++;
            advance();
        }

        void pause(boolean wanted) {
            if (wanted == paused) return;
            paused = wanted;
            pausedBodies += wanted ? 1 : -1;
            advance();
        }

        /** Call once. */
        void end() {
            bodies--;
            pause(false);
            widenIfIdle();
        }
    }

    /** One request, from its length prefix until the service has seen it. */
    final class Upload {
        private final Intake.Turn turn;
        private final int bytes;
        private final Runnable then;
        private int heldBytes;
        private boolean arriving;
        private boolean lapsed;

        /**
         * Creates it when the length is known.
         *
         * @param compressed such a request is never modest, since it may inflate to any length
         * @param then runs when it is the request's turn
         */
        Upload(Intake intake, Loop loop, int bytes, boolean compressed, Runnable then) {
            int countedBytes = compressed ? Math.max(bytes, Intake.MODEST_BYTES + 1) : bytes;
            this.turn = intake.new Turn(loop, countedBytes, false, this::given, this::lapse);
            this.bytes = bytes;
            this.then = then;
            sampling.add(this);
        }

        /**
         * Call after each frame of the request, with the bytes that have come and are not read.
         *
         * @param last whether the client has finished sending
         * @return false if the stream must be refused
         */
        boolean arrived(int held, boolean last) {
            heldBytes = held;
            account.progressed();
            turn.progressed();
            if (lapsed) resume();
            boolean sampled = last || held >= Math.min(bytes, Intake.SAMPLE_BYTES);
            if (sampling.contains(this)
                    && (sampled || sampling.size() > CROWD || windows.isNarrow() || account.allExceed(3))) {
                queue();
                advance();
            }
            if (!waiting.contains(this) || held <= ReceiveWindows.NARROW_BYTES || !account.allExceed(3)) return true;
            narrow(); // first, so that the next attempt stays in the client
            return false;
        }

        private void queue() {
            if (!sampling.remove(this)) return; // queued by the end of a request that has passed
            if (heldBytes < bytes && turn.provesSlow(heldBytes)) turn.changeLane();
            waiting.add(this);
            if (turn.mayPass() && turn.begin()) read();
        }

        private boolean ask() {
            return !turn.isOpen() && arrivingBytes < ARRIVING_BYTES_MAX && turn.begin();
        }

        private void given() {
            read();
            advance();
        }

        private void read() {
            waiting.remove(this);
            arriving = true;
            arrivingBytes += bytes;
            then.run();
        }

        private void lapse() {
            end();
            lapsed = true;
        }

        /** The client has its window already, so only later requests can wait. */
        private void resume() {
            lapsed = false;
            turn.resume();
            arriving = true;
            arrivingBytes += bytes;
        }

        /** Call when the service has seen the request or its call has ended. */
        void end() {
            turn.end();
            if (arriving) arrivingBytes -= bytes;
            arriving = false;
            sampling.remove(this);
            waiting.remove(this);
            advance();
            widenIfIdle();
        }
    }
}
