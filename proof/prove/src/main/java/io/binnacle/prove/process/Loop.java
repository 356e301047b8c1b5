package io.binnacle.prove.process;

import java.time.Duration;

/** Repeats a task on a thread of its own. If the task throws, the process ends with a failure. Thread-safe. */
public final class Loop implements AutoCloseable {
    private final Thread thread;
    private volatile boolean closed;

    public Loop(String name, Duration between, Runnable task) {
        thread = Thread.ofPlatform()
                .name(name)
                .daemon()
                .uncaughtExceptionHandler(Loop::fail)
                .start(() -> {
                    while (!closed) {
                        task.run();
                        Waiting.pause(between);
                    }
                });
    }

    /** Reports what ended a thread, and exits. */
    public static void fail(Thread thread, Throwable failure) {
        System.err.print(thread.getName() + ": ");
        failure.printStackTrace(System.err);
        System.exit(1);
    }

    @Override
    public void close() {
        closed = true;
        Waiting.patiently("the end of " + thread.getName(), () -> !thread.isAlive());
    }
}
