package io.binnacle.embedded.log;

import java.util.HashMap;
import java.util.Map;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.SubstituteLogger;

/**
 * Takes the place of SLF4J's {@code LoggerFactory} in the bundled code. Its loggers discard everything, and do not even
 * start SLF4J, while no cluster has asked for the log.
 */
public final class QuietLoggers {

    private static final Map<String, SubstituteLogger> LOGGERS = new HashMap<>();
    private static int askers;

    private QuietLoggers() {}

    /** The logger for a class. */
    public static Logger getLogger(Class<?> type) {
        return getLogger(type.getName());
    }

    /** The logger with this name. */
    public static synchronized Logger getLogger(String name) {
        return LOGGERS.computeIfAbsent(name, unused -> connect(new SubstituteLogger(name, null, true)));
    }

    /** Netty asks for this to see whether it should use SLF4J. */
    public static ILoggerFactory getILoggerFactory() {
        return QuietLoggers::getLogger;
    }

    /** Opens the log until the matching {@link #release}. */
    public static synchronized void ask() {
        askers++;
        LOGGERS.values().forEach(QuietLoggers::connect);
    }

    /** Withdraws one {@link #ask}. */
    public static synchronized void release() {
        askers--;
        LOGGERS.values().forEach(QuietLoggers::connect);
    }

    private static SubstituteLogger connect(SubstituteLogger logger) {
        String name = logger.getName();
        String shown = "io.binnacle.embedded." + name.substring(name.lastIndexOf('.') + 1);
        logger.setDelegate(askers > 0 ? HostLoggers.getLogger(shown) : null);
        return logger;
    }
}
