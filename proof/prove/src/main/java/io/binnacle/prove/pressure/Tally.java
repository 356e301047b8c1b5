package io.binnacle.prove.pressure;

import io.binnacle.prove.pressure.Role.Pace;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the clients of one role got from one server, counted in calls, watchers or leases. Thread-safe. */
final class Tally {
    private static final int REASONS_MAX = 4;

    /** A response that is wrong whatever etcd does. */
    static final class WrongResponse extends IOException {
        private static final long serialVersionUID = 1;

        WrongResponse(String what) {
            super(what);
        }
    }

    /** The server has said that it does not serve this now. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String what) {
            super(what);
        }
    }

    interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    private final Pace pace;
    private final Map<String, Integer> reasons = new TreeMap<>();
    private final LongSummaryStatistics millis = new LongSummaryStatistics();
    private int served;
    private int unclearFailures;
    private int lostConnections;
    private @Nullable String wrong;

    Tally(Pace pace) {
        this.pace = pace;
    }

    /** The exception for a call that has ended with this status. grpc-java's limit on a response is no refusal. */
    static IOException failure(Status.Code code, String text) {
        boolean refused = text.contains("etcdserver: ")
                || text.contains("REFUSED_STREAM")
                || (code == Status.Code.RESOURCE_EXHAUSTED && !text.contains("exceeds maximum size"));
        return refused ? new Refusal(text) : new IOException(text);
    }

    /** Counts the attempt as served, or else notes why it was not. */
    void count(Attempt attempt) {
        if (passes(attempt)) serve();
    }

    /** The same, and notes how long it took if it was served. */
    void time(Attempt attempt) {
        long beganNanos = System.nanoTime();
        if (passes(attempt)) serve(Duration.ofNanos(System.nanoTime() - beganNanos));
    }

    /** Notes why a step failed, if it did. */
    boolean passes(Attempt step) {
        try {
            step.run();
            return true;
        } catch (IOException failed) {
            fail(Thread.currentThread().isInterrupted() ? new IOException("no answer by the end") : failed);
        } catch (InterruptedException late) {
            fail(new IOException("no answer by the end"));
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private synchronized void serve() {
        served++;
    }

    synchronized void serve(Duration took) {
        millis.accept(took.toMillis());
        serve();
    }

    private synchronized void fail(IOException why) {
        String reason = String.valueOf(why.getMessage()).replace('\n', ' ');
        if (why instanceof WrongResponse && wrong == null) wrong = reason;
        if (!(why instanceof Refusal)) unclearFailures++;
        reasons.merge(reasons.size() < REASONS_MAX || reasons.containsKey(reason) ? reason : "others", 1, Integer::sum);
    }

    /** Fails the role as a wrong response does, unless the check passes. */
    void require(Attempt check) {
        var _ = passes(() -> {
            try {
                check.run();
            } catch (IOException failed) {
                throw new WrongResponse("after the workload, " + failed.getMessage());
            }
        });
    }

    synchronized void loseConnection() {
        lostConnections++;
    }

    /**
     * How this is worse than it may be beside etcd's tally, which must be complete; empty if it is not.
     *
     * @param promised whether the server must do as well as etcd. If not, it may be slower, refuse clearly, and close
     *     clients that have paused
     */
    synchronized Optional<String> shortfall(Tally etcd, boolean promised) {
        if (wrong != null) return Optional.of("wrong response: " + wrong);
        boolean worse = promised
                ? served < etcd.served || lostConnections > etcd.lostConnections
                : unclearFailures > etcd.unclearFailures && !(pace == Pace.PAUSED && lostConnections > 0);
        if (worse || (lostConnections > 0 && pace != Pace.PAUSED)) return Optional.of(this + "; etcd " + etcd);
        return promised && etcd.isFlawless() && isTimed() ? delay(etcd.millis) : Optional.empty();
    }

    private Optional<String> delay(LongSummaryStatistics etcd) {
        if (pace == Pace.DISTANT && millis.getMin() > etcd.getMin() + Group.ROUND_TRIP.toMillis() / 2) {
            return Optional.of("its quickest call took " + millis.getMin() + " ms; on etcd " + etcd.getMin());
        }
        if (pace == Pace.ALWAYS_SLOW && millis.getMax() > etcd.getMax() * 3 / 2) {
            return Optional.of("its slowest call took " + millis.getMax() + " ms; on etcd " + etcd.getMax());
        }
        return Optional.empty();
    }

    /** Whether its times are compared with etcd's. They count only where the link decides them, not the machine. */
    synchronized boolean isTimed() {
        return millis.getCount() > 0 && (pace == Pace.DISTANT || pace == Pace.ALWAYS_SLOW);
    }

    synchronized boolean isFlawless() {
        return reasons.isEmpty() && lostConnections == 0;
    }

    @Override
    public synchronized String toString() {
        return "served " + served + (isTimed() ? " in " + millis.getMin() + " to " + millis.getMax() + " ms" : "")
                + (lostConnections == 0 ? "" : ", closed " + lostConnections + " connection(s)")
                + (reasons.isEmpty() ? "" : ", failed " + reasons);
    }
}
