package io.binnacle.embedded.log;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;

/**
 * Takes the place of SLF4J's {@code LoggerFactory} in the bundled code. Its loggers discard everything, and do not even
 * start the host's log, while no cluster has asked for it.
 */
public final class QuietLoggers {

    private static final String PREFIX = "io.binnacle.embedded.";
    private static final AtomicInteger ASKERS = new AtomicInteger();
    private static volatile LogSink sink = HostLog.SINK;

    private QuietLoggers() {}

    /** The logger for a class. */
    public static Logger getLogger(Class<?> type) {
        return getLogger(type.getName());
    }

    /** The logger with this name. */
    public static Logger getLogger(String name) {
        return new QuietLogger(PREFIX + name.substring(name.lastIndexOf('.') + 1));
    }

    /** Netty asks for this to see whether it should use SLF4J. */
    public static ILoggerFactory getILoggerFactory() {
        return QuietLoggers::getLogger;
    }

    /** Opens the log until the matching {@link #release}. */
    public static void ask() {
        ASKERS.incrementAndGet();
    }

    /** Withdraws one {@link #ask}. */
    public static void release() {
        ASKERS.decrementAndGet();
    }

    /** Replaces the host's log. */
    public static void sendTo(LogSink other) {
        sink = other;
    }

    /** Logs even if nobody asked. */
    public static void warn(String message, @Nullable Throwable cause) {
        write(new LogLine(PREFIX + "EtcdMember", Level.WARNING, message, Map.of(), cause));
    }

    static boolean takes(String logger, Level level) {
        return ASKERS.get() > 0 && sink.takes(logger, level);
    }

    static void write(LogLine line) {
        sink.write(line);
    }
}
