package io.binnacle.member.consensus;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.member.apply.Completion;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import org.jspecify.annotations.Nullable;

/** The door to the log for every other room. Safe for all threads. */
public final class Proposals {

    private final Consensus consensus;
    private final RequestIds ids;
    private final Clock clock;
    private final Waker waker;
    private final long timeoutNanos;
    /** Set before anybody proposes. */
    private boolean revocationsFavoured;

    Proposals(Consensus consensus, RequestIds ids, Clock clock, Waker waker, long timeoutNanos) {
        this.consensus = consensus;
        this.ids = ids;
        this.clock = clock;
        this.waker = waker;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Whether the end of a lease is taken while apply lags up to twice as far as anything else may come (gate
     * PriorityRequest). Told before the first request.
     */
    public void favourRevocations(boolean favoured) {
        revocationsFavoured = favoured;
    }

    /** A new request id. */
    public long nextId() {
        return ids.next();
    }

    /** Puts a request into the log whatever its size: for what the member itself wants. */
    public void propose(Kind kind, Bytes request, Identity who, Completion completion) {
        propose(kind, request, who, Integer.MAX_VALUE, completion);
    }

    /** Puts a request into the log that only this member may make, as leader in this term; else it is dropped. */
    void proposeAsLeader(Kind kind, Bytes request, Identity who, long term, Completion completion) {
        propose(kind, request, who, Integer.MAX_VALUE, term, completion);
    }

    /**
     * Puts a request into the log. Refused at once, through the completion, are entries that would be too long, and any
     * while apply lags too far behind.
     *
     * @param entryBytesMax the longest entry allowed
     * @param completion called once, on any agent's thread or on this one
     */
    public void propose(Kind kind, Bytes request, Identity who, int entryBytesMax, Completion completion) {
        propose(kind, request, who, entryBytesMax, Proposal.ANY_TERM, completion);
    }

    private void propose(Kind kind, Bytes request, Identity who, int entryBytesMax, long term, Completion completion) {
        if (isOverloaded(kind)) {
            completion.complete(new Outcome.Refused(Refusal.TOO_MANY_REQUESTS));
            return;
        }
        long id = ids.next();
        Bytes entry = RaftRequest.encode(kind, request, new RequestHeader(id, who.user(), who.authRevision()));
        if (entry.length() > entryBytesMax) {
            completion.complete(new Outcome.Refused(Refusal.REQUEST_TOO_LARGE));
            return;
        }
        if (consensus.propose(new Proposal(id, entry, clock.nanoTime() + timeoutNanos, term, completion))) {
            waker.wake();
        } else {
            completion.complete(new Outcome.Refused(Refusal.TOO_MANY_REQUESTS));
        }
    }

    /** What such a request would be refused for whoever makes it; null if it would enter the log. */
    public @Nullable Refusal refusal(Kind kind, Bytes request, int entryBytesMax) {
        if (isOverloaded(kind)) return Refusal.TOO_MANY_REQUESTS;
        int entryBytes = RaftRequest.encode(kind, request, new RequestHeader(ids.next(), "", 0))
                .length();
        return entryBytes > entryBytesMax ? Refusal.REQUEST_TOO_LARGE : null;
    }

    private boolean isOverloaded(Kind kind) {
        return consensus.overloaded(revocationsFavoured && kind == Kind.LEASE_REVOKE);
    }
}
