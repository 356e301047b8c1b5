package io.binnacle.member.replication.ports;

import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import java.util.ArrayList;
import java.util.List;

/** A member's agents, for the code that gives them threads. */
public record MemberAgents(MemberParts parts, Agent publication, Waker waker) {

    /** The agents of {@code MemberThread.CORE}, in the order of their turns. */
    public List<Agent> core() {
        List<Agent> core = new ArrayList<>(List.of(parts.consensus()));
        core.addAll(parts.handoff().onCore());
        core.addAll(List.of(parts.apply(), publication, parts.selfRemoval()));
        return core;
    }

    /** The agents of {@code MemberThread.WAL}. */
    public List<Agent> log() {
        return parts.handoff().onOwnThread();
    }

    /** Whether the log writer has left the core thread for a slow disk. */
    public boolean logIsAside() {
        return parts.handoff().isAside();
    }

    /** The agent of {@code MemberThread.COMPACTOR}. */
    public Agent compactor() {
        return parts.compactor();
    }

    /** The agent of {@code MemberThread.LOG_FILES}. */
    public Agent logFiles() {
        return parts.logFiles();
    }

    public void wakeCore() {
        waker.wake();
    }

    public long logSyncs() {
        return parts.logWriter().syncs();
    }

    /** Whether a received snapshot is being installed. */
    public boolean installsSnapshot() {
        return parts.install().underWay();
    }

    /** The number of pending calls and related items in the core agents. Core thread only. */
    public int waiting() {
        return parts.consensus().waiting() + parts.apply().waiting();
    }
}
