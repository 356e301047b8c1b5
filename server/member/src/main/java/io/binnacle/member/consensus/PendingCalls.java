package io.binnacle.member.consensus;

import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calls that wait for an entry to be applied. The consensus agent adds and expires, the apply agent takes; whoever
 * takes a call out answers it, so each is answered once.
 */
final class PendingCalls {

    /** Data of entries that may be on their way through the log; one always may. */
    private static final long BYTES_MAX = 256L << 20;

    /**
     * Not the call itself, so that one that is never answered does not hold those in memory that came after it and
     * were.
     */
    private record Due(long id, long deadlineNanos) {}

    private final ConcurrentHashMap<Long, Proposal> byId = new ConcurrentHashMap<>();
    /**
     * In order of arrival, which is that of the deadlines, since all of these wait equally long. Consensus agent only.
     */
    private final ArrayDeque<Due> byDeadline = new ArrayDeque<>();

    private final AtomicLong bytes = new AtomicLong();
    private final long bytesMax;

    PendingCalls() {
        this(BYTES_MAX);
    }

    PendingCalls(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Makes room for an entry whose call is to be added; false if there is none. Without it, clients could fill the
     * memory in the time that requests wait for a leader or a disk. Any thread.
     */
    boolean reserve(Bytes entry) {
        int length = entry.length();
        long now = bytes.addAndGet(length);
        if (now <= bytesMax || now == length) return true;
        free(entry);
        return false;
    }

    /** Gives the room back of an entry whose call is not added. Any thread. */
    void free(Bytes entry) {
        bytes.addAndGet(-entry.length());
    }

    /** Bytes of entries that are on their way. */
    long bytes() {
        return bytes.get();
    }

    /** A call that waits as long as all others that are added so. */
    void add(Proposal proposal) {
        byId.put(proposal.id(), proposal);
        byDeadline.add(new Due(proposal.id(), proposal.deadlineNanos()));
    }

    /** A call that does not expire here: whoever adds it takes it out when its time is over. */
    void addPatient(Proposal proposal) {
        byId.put(proposal.id(), proposal);
    }

    /** The call that waits for this request, which from now on is the caller's to answer; null if none does. */
    @Nullable
    Proposal take(long requestId) {
        Proposal taken = byId.remove(requestId);
        if (taken != null) free(taken.entry());
        return taken;
    }

    boolean waits(long requestId) {
        return byId.containsKey(requestId);
    }

    int size() {
        return byId.size();
    }

    /** How many are kept for their deadline, those included that were answered since the last look. */
    int timed() {
        return byDeadline.size();
    }

    /** Answers those whose time is over with what {@code why} says of them. */
    void expire(long nowNanos, Function<Proposal, Refusal> why) {
        for (Due next = byDeadline.peek(); next != null; next = byDeadline.peek()) {
            if (next.deadlineNanos() - nowNanos > 0 && byId.containsKey(next.id())) return;
            byDeadline.poll();
            Proposal late = take(next.id());
            if (late != null) late.completion().complete(new Outcome.Refused(why.apply(late)));
        }
    }

    /** Answers all that wait: the member stops. */
    void refuseAll(Refusal why) {
        List<Long> ids = new ArrayList<>(byId.keySet());
        for (Long id : ids) {
            Proposal proposal = take(id);
            if (proposal != null) proposal.completion().complete(new Outcome.Refused(why));
        }
        byDeadline.clear();
    }
}
