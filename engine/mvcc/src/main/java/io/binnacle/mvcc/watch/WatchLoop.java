package io.binnacle.mvcc.watch;

/** The loop that a shard of watchers lives on: runs tasks one at a time, in order, on a thread of its own. */
@FunctionalInterface
public interface WatchLoop {

    /** Runs a task soon. Any thread. */
    void execute(Runnable task);

    /** Runs a task once the loop has looked after all else that waits for it, its connections too. On the loop only. */
    default void executeLater(Runnable task) {
        execute(task);
    }
}
