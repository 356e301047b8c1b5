package io.binnacle.member.replication.cluster;

import io.binnacle.io.Clock;
import io.binnacle.member.state.commands.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The renewals of all streams on their way to the leader of one term. A renewal leaves at once if few requests are in
 * flight. Otherwise it waits, and leaves with all that wait. It never joins a request that has left.
 *
 * <p>A leader that answers 404 is etcd, and cannot become another program within its term. It
 * gets a request for each renewal. Thread-safe; each callback runs once, on any thread.
 */
final class RenewalQueue {

    /** More than one, so that a request on a dead connection does not stop all renewals. */
    static final int BATCHES_MAX = 4;

    /** No more than the HTTP client keeps idle connections for. */
    static final int SINGLES_MAX = 32;

    static final int WAITING_MAX = 1 << 14;

    private record Renewal(long id, long deadlineNanos, Consumer<Reply<Long>> then) {}

    private final OtherMembers others;
    private final Clock clock;
    private final Member leader;
    private final long term;

    // The following fields are guarded by this.
    private final ArrayDeque<Renewal> waiting = new ArrayDeque<>();
    private int inFlight;
    private boolean takesBatches = true;

    RenewalQueue(OtherMembers others, Clock clock, Member leader, long term) {
        this.others = others;
        this.clock = clock;
        this.leader = leader;
        this.term = term;
    }

    boolean leadsTo(Member asked, long askedTerm) {
        return term == askedTerm
                && leader.id() == asked.id()
                && leader.peerUrls().equals(asked.peerUrls());
    }

    /** Makes one attempt, which does not leave after the timeout, but may be answered after it. */
    void renew(long id, long timeoutNanos, Consumer<Reply<Long>> then) {
        if (offer(new Renewal(id, clock.nanoTime() + timeoutNanos, then))) {
            sendWaiting();
        } else {
            then.accept(new Reply.Unreachable<>("too many renewals wait for the leader"));
        }
    }

    private synchronized boolean offer(Renewal renewal) {
        return waiting.size() < WAITING_MAX && waiting.add(renewal);
    }

    private void sendWaiting() {
        while (true) { // each round takes a renewal from the queue
            List<Renewal> leaving;
            boolean together;
            synchronized (this) {
                together = takesBatches;
                if (waiting.isEmpty() || inFlight >= (together ? BATCHES_MAX : SINGLES_MAX)) return;
                int most = together ? RenewalBatch.LEASES_MAX : 1;
                leaving = new ArrayList<>();
                while (leaving.size() < most && !waiting.isEmpty()) leaving.add(waiting.remove());
                inFlight++;
            }
            if (!send(leaving, together)) landed();
        }
    }

    /** Returns false if it is too late for all of them. */
    private boolean send(List<Renewal> leaving, boolean together) {
        long now = clock.nanoTime();
        List<Renewal> timely = new ArrayList<>(leaving.size());
        long timeoutNanos = 0; // the longest, or a renewal that is nearly late would break off the others' request
        for (Renewal renewal : leaving) {
            long leftNanos = renewal.deadlineNanos() - now;
            timeoutNanos = Math.max(timeoutNanos, leftNanos);
            if (leftNanos > 0) {
                timely.add(renewal);
            } else {
                renewal.then().accept(new Reply.Unreachable<>("context deadline exceeded"));
            }
        }
        if (timely.isEmpty()) return false;
        if (together) {
            long[] ids = new long[timely.size()];
            for (int at = 0; at < ids.length; at++) ids[at] = timely.get(at).id();
            others.renewLeases(leader, ids, timeoutNanos, replies -> answered(timely, replies));
        } else {
            others.renewLease(leader, timely.getFirst().id(), timeoutNanos, reply -> answered(timely, List.of(reply)));
        }
        return true;
    }

    private void answered(List<Renewal> sent, List<Reply<Long>> replies) {
        if (replies.isEmpty()) fallBack(sent);
        for (int at = 0; at < replies.size(); at++) sent.get(at).then().accept(replies.get(at));
        landed();
        sendWaiting();
    }

    private synchronized void fallBack(List<Renewal> sent) {
        takesBatches = false;
        sent.reversed().forEach(waiting::addFirst);
    }

    private synchronized void landed() {
        inFlight--;
    }
}
