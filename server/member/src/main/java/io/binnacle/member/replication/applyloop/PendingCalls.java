package io.binnacle.member.replication.applyloop;

import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Calls waiting for an entry to be applied. The consensus agent adds and expires them, and the apply agent takes them.
 * The agent that removes a call completes it, so each completes exactly once.
 */
public final class PendingCalls {

    /** Holds an id rather than the call, so that a stuck call does not keep later, completed calls in memory. */
    private record Due(long id, long deadlineNanos) {}

    private final ConcurrentHashMap<Long, Proposal> byId = new ConcurrentHashMap<>();
    /**
     * In arrival order, which is also deadline order because all these calls have the same timeout. Consensus agent
     * only.
     */
    private final ArrayDeque<Due> byDeadline = new ArrayDeque<>();

    private final AtomicLong bytes = new AtomicLong();
    private final long bytesMax;

    /**
     * Takes the most entry data in flight; the calls hold as much again in their requests. A single entry is allowed
     * regardless of size.
     */
    public PendingCalls(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Reserves space for an entry before its call is added. Returns false if there is none. Keeps clients from
     * exhausting memory while requests wait for a leader or the disk. Thread-safe.
     */
    public boolean reserve(Bytes entry) {
        int length = entry.length();
        long now = bytes.addAndGet(length);
        if (now <= bytesMax || now == length) return true;
        free(entry);
        return false;
    }

    /** The bytes of all reservations. Thread-safe. */
    public long reservedBytes() {
        return bytes.get();
    }

    /** Releases the reservation of an entry whose call will not be added. Thread-safe. */
    public void free(Bytes entry) {
        bytes.addAndGet(-entry.length());
    }

    /** Adds a call. All calls added this way must have the same timeout. */
    public void add(Proposal proposal) {
        byId.put(proposal.id(), proposal);
        byDeadline.add(new Due(proposal.id(), proposal.deadlineNanos()));
    }

    /** Adds a call that is not expired here; the caller must remove it on timeout. */
    public void addPatient(Proposal proposal) {
        byId.put(proposal.id(), proposal);
    }

    /** Removes and returns the call waiting for this request, or null if there is none. The caller must complete it. */
    @Nullable
    public Proposal take(long requestId) {
        Proposal taken = byId.remove(requestId);
        if (taken != null) free(taken.entry());
        return taken;
    }

    /** Whether a call waits for this request. */
    public boolean waits(long requestId) {
        return byId.containsKey(requestId);
    }

    public int size() {
        return byId.size();
    }

    /** The number of tracked deadlines, including those of calls completed since the last expiry pass. */
    public int timed() {
        return byDeadline.size();
    }

    /**
     * Fails timed-out calls with the reason given by {@code why}, unless {@code extension} gives them their timeout
     * again instead of 0.
     */
    public void expire(long nowNanos, ToLongFunction<Proposal> extension, Function<Proposal, Refusal> why) {
        for (Due next = byDeadline.peek(); next != null; next = byDeadline.peek()) {
            Proposal call = byId.get(next.id());
            if (call != null && next.deadlineNanos() - nowNanos > 0) return;
            byDeadline.poll();
            if (call == null) continue;
            long moreNanos = extension.applyAsLong(call);
            if (moreNanos > 0) {
                byDeadline.add(new Due(call.id(), nowNanos + moreNanos));
            } else if (take(call.id()) != null) {
                call.completion().complete(new Outcome.Refused(why.apply(call)));
            }
        }
    }

    /** Fails all pending calls on shutdown. */
    public void refuseAll(Refusal why) {
        for (Long id : List.copyOf(byId.keySet())) {
            Proposal proposal = take(id);
            if (proposal != null) proposal.completion().complete(new Outcome.Refused(why));
        }
        byDeadline.clear();
    }
}
