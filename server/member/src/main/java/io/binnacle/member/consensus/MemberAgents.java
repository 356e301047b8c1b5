package io.binnacle.member.consensus;

import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import java.util.List;

/** A member's agents, for the code that gives them threads. */
public final class MemberAgents {

    private final MemberParts parts;
    private final Agent publication;
    private final Waker waker;

    MemberAgents(MemberParts parts, Agent publication, Waker waker) {
        this.parts = parts;
        this.publication = publication;
        this.waker = waker;
    }

    /** The agents of {@link MemberThread#CORE}, in the order of their turns. */
    public List<Agent> core() {
        return List.of(parts.consensus(), parts.logWriter(), parts.apply(), publication, parts.selfRemoval());
    }

    /** The agent of {@link MemberThread#COMPACTOR}. */
    public Agent compactor() {
        return parts.compactor();
    }

    /** The agent of {@link MemberThread#LOG_FILES}. */
    public Agent logFiles() {
        return parts.logFiles();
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
}
