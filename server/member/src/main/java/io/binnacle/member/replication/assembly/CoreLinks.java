package io.binnacle.member.replication.assembly;

import io.binnacle.io.Waker;
import io.binnacle.member.replication.applyloop.ApplyLoop;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.raftlog.LogWriter;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.confchange.ConfChange;
import java.io.IOException;
import java.util.List;

/** The calls that lead back from one part of a member to a part that is built later. */
record CoreLinks(LocalMember member, MemberListener listener, Waker compactor, LeaseKeeper leases)
        implements ApplyLoop.Owner, LogWriter.Owner, MemoryStorage.Fetcher {

    @Override
    public void applied(Message batch, List<ConfChange> changes, Runnable then) {
        if (!changes.isEmpty() || batch.snapshot() != null) {
            member.parts().selfRemoval().poll(member.membership());
        }
        member.consensus().applied(batch, changes, then);
    }

    @Override
    public void quotaExceeded() {
        if (member.isStandby()) return; // the alarm would stop the voters' writes
        member.database().raiseNoSpace(Identity.NONE, outcome -> {});
    }

    @Override
    public int expireLeases(long appliedTerm) {
        return leases.doWork(appliedTerm);
    }

    @Override
    public long nextExpiryNanos() {
        return leases.nextDeadlineNanos();
    }

    @Override
    public void stored(Message batch) {
        member.consensus().stored(batch);
    }

    @Override
    public long firstKeptIndex() {
        return member.consensus().kept().firstIndex();
    }

    /**
     * Runs the agents that cannot wait for a large entry to end: a leader that sends no heartbeat for an election
     * timeout is deposed. Any work that they produce for the apply loop stays queued until the entry is applied.
     */
    @Override
    public void turnWithinEntry() throws IOException {
        listener.withinEntry();
        member.parts().handoff().turnWithinEntry(member.consensus().waitsForLog());
        member.consensus().doWork();
    }

    @Override
    public void wakeCompactor() {
        compactor.wake();
    }

    @Override
    public void fetch(long low, long high, long maxBytes) {
        member.consensus().fetches().begin(low, high, maxBytes);
    }
}
