package io.binnacle.prove.pressure;

import java.io.IOException;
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

    interface Attempt {
        void run() throws IOException, InterruptedException;
    }

    private final Map<String, Integer> reasons = new TreeMap<>();
    private int served;
    private int lostConnections;
    private @Nullable String wrong;

    /** Counts the attempt as served, or else notes why it was not. */
    void count(Attempt attempt) {
        if (passes(attempt)) serve();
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

    private synchronized void fail(IOException why) {
        String reason = String.valueOf(why.getMessage()).replace('\n', ' ');
        if (why instanceof WrongResponse && wrong == null) wrong = reason;
        reasons.merge(reasons.size() < REASONS_MAX || reasons.containsKey(reason) ? reason : "others", 1, Integer::sum);
    }

    synchronized void loseConnection() {
        lostConnections++;
    }

    /** How this is worse than etcd's tally, which must be complete; empty if it is not. */
    synchronized Optional<String> shortfall(Tally etcd) {
        if (wrong != null) return Optional.of("wrong response: " + wrong);
        boolean worse = served < etcd.served || lostConnections > etcd.lostConnections;
        return worse ? Optional.of(this + "; etcd " + etcd) : Optional.empty();
    }

    synchronized boolean isFlawless() {
        return reasons.isEmpty() && lostConnections == 0;
    }

    @Override
    public synchronized String toString() {
        return "served " + served + (lostConnections == 0 ? "" : ", closed " + lostConnections + " connection(s)")
                + (reasons.isEmpty() ? "" : ", failed " + reasons);
    }
}
