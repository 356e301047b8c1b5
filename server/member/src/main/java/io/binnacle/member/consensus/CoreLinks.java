package io.binnacle.member.consensus;

import io.binnacle.io.Waker;
import io.binnacle.member.apply.SemVer;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.confchange.ConfChange;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls that lead back from one part of a member to a part that is built later. */
final class CoreLinks implements MemoryStorage.Fetcher {

    private static final Logger LOG = LoggerFactory.getLogger(CoreLinks.class);

    private final LocalMember member;
    private final MemberListener listener;
    private final Waker compactor;

    CoreLinks(LocalMember member, MemberListener listener, Waker compactor) {
        this.member = member;
        this.listener = listener;
        this.compactor = compactor;
    }

    /**
     * Notifies the core that a batch was applied or a snapshot installed, passing any membership changes it contained.
     * {@code then} runs once they take effect.
     */
    void applied(Message batch, List<ConfChange> changes, Runnable then) {
        if (!changes.isEmpty() || batch.snapshot() != null) {
            member.parts().selfRemoval().look(member.membership());
        }
        member.consensus().applied(batch, changes, then);
    }

    void quotaExceeded() {
        member.raiseNoSpace(outcome -> {});
    }

    void clusterVersionChanged(SemVer version) {
        LOG.atInfo().addKeyValue("cluster-version", version.majorMinor()).log("enabled capabilities for version");
    }

    /**
     * Runs the agents that cannot wait for a large entry to end: a leader that sends no heartbeat for an election
     * timeout is deposed. Any work that they produce for the apply loop stays queued until the entry is applied.
     */
    void turnWithinEntry() throws IOException {
        listener.withinEntry();
        member.parts().handoff().turnWithinEntry(member.consensus().waitsForLog());
        member.consensus().doWork();
    }

    void wakeCompactor() {
        compactor.wake();
    }

    @Override
    public void fetch(long low, long high, long maxBytes) {
        member.consensus().fetches().begin(low, high, maxBytes);
    }
}
