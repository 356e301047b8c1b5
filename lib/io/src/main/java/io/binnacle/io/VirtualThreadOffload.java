package io.binnacle.io;

import java.util.function.Consumer;

/** Runs each offloaded task on its own virtual thread, named for stack dumps. Thread-safe. */
public final class VirtualThreadOffload implements Offload {

    private final Thread.Builder.OfVirtual threads;

    /**
     * Threads are named {@code name}-0 and so on. {@code fatal} receives anything a task throws, on that task's thread.
     */
    public VirtualThreadOffload(String name, Consumer<Throwable> fatal) {
        threads = Thread.ofVirtual()
                .name(name + "-", 0)
                .uncaughtExceptionHandler((unused, thrown) -> fatal.accept(thrown));
    }

    @Override
    public synchronized void run(Runnable work) { // a builder with a name counter is not thread-safe
        threads.start(work);
    }
}
