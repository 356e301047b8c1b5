package io.binnacle.sim.world;

import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.raft.Message;
import io.binnacle.raft.RaftLogger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A listener for process lifecycle events. */
public interface LifeWatcher {

    /** Called when a process starts running. */
    default void started(Life life) {}

    /** The audit log for a process that is about to start; null for none. */
    default @Nullable AuditLog auditLog(Host host) {
        return null;
    }

    /** The logger for the core of a process that is being opened. */
    default RaftLogger raftLogger(Life life) {
        return RaftLogger.SILENT;
    }

    /** Called when a process fails to start. */
    void notStarted(Host host, Exception why);

    /** Called when a process finds its data lost, and wants to rejoin. If it may not, it fails to start. */
    default boolean mayRejoin(Host host) {
        return true;
    }

    /** Called when changes become visible to the process's readers. */
    default void changed(Life life, List<EventBatch> batches) {}

    /** Called when the process sends a message to another member. */
    default void sent(Life life, Message message) {}

    /** Called when the process receives a message from another member. */
    default void received(Life life, Message message) {}

    /** Called when the process has no room for a message that it has received. */
    default void overflowed(Life life) {}

    /** Called after one of the process's threads has taken a turn. */
    default void turned(Life life) {}

    /** Called when the process exits on its own. */
    void died(Life life, Throwable why);
}
