package io.binnacle.sim.world;

import io.binnacle.mvcc.EventBatch;
import io.binnacle.raft.Message;
import java.util.List;

/** Who looks on while processes live and die. */
public interface LifeWatcher {

    /** A process begins to run. */
    void started(Life life);

    /** It could not begin. */
    void notStarted(Host host, Exception why);

    /** Changes that its readers can see from now on. */
    void changed(Life life, List<EventBatch> batches);

    /** A message leaves it for another member. */
    void sent(Life life, Message message);

    /** A message of another member reaches it. */
    void received(Life life, Message message);

    /** One of its threads had a turn. */
    void turned(Life life);

    /** It ended by itself. */
    void died(Life life, Throwable why);
}
