package io.binnacle.member.consensus;

import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.Waker;
import io.binnacle.wal.SegmentPipeline;
import java.util.List;

/**
 * A member's agents, for the code that gives them threads. The core agents (consensus, log writer and apply loop) are
 * placed through either {@link #onOneThread} or {@link #onSeparateThreads}, before any agent runs.
 */
public final class MemberAgents {

    private final MemberParts parts;
    private final Agent publication;
    private final Waker waker;
    private final Agent logFiles;

    MemberAgents(MemberParts parts, Agent publication, Waker waker) {
        this.parts = parts;
        this.publication = publication;
        this.waker = waker;
        this.logFiles = new AgentGroup("wal-files", List.of(parts.segmentPipeline(), parts.purge()));
    }

    /**
     * The core agents, in the order a single thread should run them. While a large entry is applied, the log writer and
     * consensus get turns from within it, because a leader that sends no heartbeat for an election timeout is deposed.
     */
    public List<Agent> onOneThread() {
        return onOneThread(() -> {});
    }

    /** Also runs {@code beforeTurn} ahead of each turn within a large entry, which lets a simulator advance time. */
    public List<Agent> onOneThread(Runnable beforeTurn) {
        // Any work a turn produces for the apply loop stays queued until the entry is applied.
        parts.apply().duringLargeEntry(() -> {
            beforeTurn.run();
            parts.logWriter().turnWithinEntry();
            parts.consensus().doWork();
        });
        return List.of(parts.consensus(), parts.logWriter(), parts.apply(), publication, parts.selfRemoval());
    }

    /**
     * Consensus, the log writer and the apply loop, each for a thread of its own. {@link MemberWorld#coreWaker} must
     * wake all three threads. Stop them in reverse order.
     */
    public List<Agent> onSeparateThreads() {
        Agent apply = new AgentGroup("apply", List.of(parts.apply(), publication, parts.selfRemoval()));
        return List.of(
                new Waking(parts.consensus(), waker), new Waking(parts.logWriter(), waker), new Waking(apply, waker));
    }

    /**
     * The agent that finds the revisions a compaction can delete. It should have its own thread, as should the log file
     * agent and the database's committer.
     */
    public Agent compactor() {
        return parts.compactor();
    }

    /** Sets the waker for {@link #compactor}, if it has its own thread. Call before the agents run. */
    public void wakeCompactorBy(Waker waker) {
        parts.apply().compactorWaker(waker);
    }

    /**
     * The agent that preallocates log segments and removes old ones. Both operations can be too slow for other work to
     * wait on.
     */
    public Agent logFiles() {
        return logFiles;
    }

    /** The part of {@link #logFiles} that prepares segments. */
    public SegmentPipeline segmentPipeline() {
        return parts.segmentPipeline();
    }

    /** Sets the listener for key changes. Call before the agents run. */
    public void changeListener(ApplyLoop.ChangeListener listener) {
        parts.apply().listener(listener);
    }

    /**
     * Sets the listener to notify, once, when this member has been removed from the cluster and should stop. Call
     * before the agents run.
     */
    public void onRemoved(Runnable listener) {
        parts.selfRemoval().listener(listener);
    }

    /** Wakes the core agents. */
    public void wakeCore() {
        waker.wake();
    }

    /** The number of log syncs. */
    public long logSyncs() {
        return parts.logWriter().syncs();
    }

    /** Whether a received snapshot is being installed. */
    public boolean installsSnapshot() {
        return parts.install().underWay();
    }

    /** Wakes the other core agents after a cycle that may have queued work for them. */
    private record Waking(Agent agent, Waker others) implements Agent {

        @Override
        public String name() {
            return agent.name();
        }

        @Override
        public int doWork() throws Exception {
            int work = agent.doWork();
            if (work > 0) others.wake();
            return work;
        }

        @Override
        public long nextDeadlineNanos() {
            return agent.nextDeadlineNanos();
        }

        @Override
        public void onClose() throws Exception {
            agent.onClose();
        }
    }
}
