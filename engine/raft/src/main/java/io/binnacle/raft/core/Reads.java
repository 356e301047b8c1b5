package io.binnacle.raft.core;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.ReadOnlyOption;
import io.binnacle.raft.ReadState;
import io.binnacle.raft.quorum.Ballot;
import io.binnacle.raft.quorum.Ballot.Vote;
import io.binnacle.raft.quorum.VoteResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serves read indexes on the leader, thesis §6.4. The commit index is a valid read index if this member is still the
 * leader and has committed in its own term.
 */
record Reads(Core core, Replication replication) {

    /**
     * Handles a local or forwarded request. It is postponed until the term's first commit, since the commit index may
     * be stale. This also applies to a single voter, whose saved commit index may lag behind the writes it
     * acknowledged.
     */
    void onRequest(Message request) {
        if (core.reads.isFull()) {
            core.debug("dropping read index request: too many are waiting");
        } else if (core.hasCommittedInTerm()) {
            confirm(request);
        } else {
            core.reads.postpone(request);
        }
    }

    /** Called on each commit; resumes the requests that were waiting for the term's first commit. */
    void onCommit() {
        if (!core.hasCommittedInTerm()) return;
        for (Message waiting = core.reads.nextPostponed(); waiting != null; waiting = core.reads.nextPostponed()) {
            confirm(waiting);
        }
    }

    private void confirm(Message request) {
        long index = core.log.committed();
        if (isQuorumWith(request.from()) || core.options.readOnly() == ReadOnlyOption.LEASE_BASED) {
            answer(request, index);
            return;
        }
        core.reads.add(request, index);
        core.reads.confirmOwn(core.id);
        replication.heartbeatToAll(core.reads.heartbeatContext());
    }

    /**
     * Whether this member and the one that asks are a quorum. That one drops the answer if it is in a later term by
     * then, so taking it confirms as much as a response to a heartbeat.
     */
    private boolean isQuorumWith(long asker) {
        Ballot both = id -> id == core.id || id == asker ? Vote.YES : Vote.MISSING;
        return core.tracker.configuration().voters().result(both) == VoteResult.WON;
    }

    /** Handles a follower's heartbeat response. */
    void onHeartbeatResponse(long from, @Nullable Bytes context) {
        if (core.options.readOnly() != ReadOnlyOption.SAFE || context == null || context.isEmpty()) return;
        core.reads.echo(from, context);
        answerConfirmed();
    }

    private void answerConfirmed() {
        for (ReadQueue.Waiting read = next(); read != null; read = next()) answer(read.request(), read.index());
    }

    private ReadQueue.@Nullable Waiting next() {
        return core.reads.nextConfirmed(core.tracker.configuration().voters());
    }

    private void answer(Message request, long index) {
        if (request.from() == NodeId.NONE || request.from() == core.id) {
            Bytes context = contextOf(request.entries());
            core.outbox.answerRead(new ReadState(context, index));
            return;
        }
        core.outbox.send(new Message(
                MessageType.READ_INDEX_RESP,
                request.from(),
                core.id,
                core.term(),
                0,
                index,
                request.entries(),
                0,
                null,
                false,
                0,
                null,
                0,
                List.of()));
    }

    /** The context that identifies the request carrying these entries. */
    static Bytes contextOf(EntrySlice entries) {
        Entry first = entries.get(0);
        Bytes context = first.data();
        return context == null ? Bytes.EMPTY : context;
    }
}
