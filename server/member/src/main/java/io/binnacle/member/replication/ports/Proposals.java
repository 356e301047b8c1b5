package io.binnacle.member.replication.ports;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.applyloop.Proposal;
import io.binnacle.member.replication.consensus.Consensus;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.consensus.RequestIds;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import org.jspecify.annotations.Nullable;

/** Submits proposals to the Raft log on behalf of all other modules. Thread-safe. */
public record Proposals(
        Consensus consensus, RequestIds ids, Clock clock, Waker waker, long timeoutNanos, boolean revocationsFavoured) {

    public long nextId() {
        return ids.next();
    }

    /** Proposes a request with no size limit. For the member's internal requests. */
    public void propose(Kind kind, Bytes request, Identity who, Completion completion) {
        propose(kind, request, who, Integer.MAX_VALUE, completion);
    }

    /**
     * Proposes a request that is dropped unless this member is the leader in the given term. Once in the log, it does
     * not time out while this member goes on leading.
     */
    public void proposeAsLeader(Kind kind, Bytes request, Identity who, long term, Completion completion) {
        propose(kind, request, who, Integer.MAX_VALUE, term, completion);
    }

    /**
     * Proposes a request. It is rejected immediately, through the completion, if the entry would be too large or apply
     * lags too far behind.
     *
     * @param entryBytesMax maximum entry size
     * @param completion called once, on this thread or any agent's
     */
    public void propose(Kind kind, Bytes request, Identity who, int entryBytesMax, Completion completion) {
        propose(kind, request, who, entryBytesMax, Leadership.ANY_TERM, completion);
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

    /** Returns why this request would be rejected regardless of the caller, or null if it would be proposed. */
    public @Nullable Refusal refusal(Kind kind, Bytes request, int entryBytesMax) {
        if (isOverloaded(kind)) return Refusal.TOO_MANY_REQUESTS;
        int entryBytes = RaftRequest.encode(kind, request, new RequestHeader(ids.next(), "", 0))
                .length();
        return entryBytes > entryBytesMax ? Refusal.REQUEST_TOO_LARGE : null;
    }

    private boolean isOverloaded(Kind kind) {
        return consensus.overloaded(revocationsFavoured && kind == Kind.LEASE_REVOKE);
    }

    /** The number of this member's proposals in flight. */
    public int pending() {
        return consensus.pending().size();
    }

    /** The bytes of those proposals. */
    public long pendingBytes() {
        return consensus.pending().reservedBytes();
    }
}
