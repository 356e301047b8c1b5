package io.binnacle.base;

/**
 * Creates threads that cannot die unnoticed. Each reports to its own handler, because an embedded member must leave the
 * JVM's default handler to the host program. Code that others wait for must also release them, in a {@code finally}
 * block or in the report.
 */
public final class Threads {

    /** Where a thread's failure goes, usually {@code LOG::error}. */
    @FunctionalInterface
    public interface Report {
        /** Called on the failing thread, which the message names. */
        void failed(String message, Throwable cause);
    }

    private Threads() {}

    public static Thread.Builder.OfPlatform platform(String name, Report report) {
        return Thread.ofPlatform().name(name).uncaughtExceptionHandler(handler(report));
    }

    public static Thread.Builder.OfVirtual virtual(String name, Report report) {
        return Thread.ofVirtual().name(name).uncaughtExceptionHandler(handler(report));
    }

    /** A handler for threads that the JVM or a library creates. */
    public static Thread.UncaughtExceptionHandler handler(Report report) {
        return (thread, cause) -> report.failed("thread " + thread.getName() + " failed", cause);
    }
}
