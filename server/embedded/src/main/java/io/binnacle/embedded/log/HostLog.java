package io.binnacle.embedded.log;

import java.lang.System.Logger.Level;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * The host program's log: its SLF4J 2 or 1.7, or else the JDK's. The build copies this one class into the jar without
 * renaming, so here {@code org.slf4j} is the host's. It must have no nested class and name no bundled one.
 */
public final class HostLog implements LogSink {

    /** The only instance. */
    public static final LogSink SINK = new HostLog();

    private final boolean hasSlf4j = has("org.slf4j.LoggerFactory");
    private final boolean hasKeyValuePairs = has("org.slf4j.spi.LoggingEventBuilder");

    private HostLog() {}

    private static boolean has(String type) {
        try {
            Class.forName(type, false, HostLog.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    @Override
    public boolean takes(String name, Level level) {
        if (!hasSlf4j) return System.getLogger(name).isLoggable(level);
        Logger logger = LoggerFactory.getLogger(name);
        if (level == Level.ERROR) return logger.isErrorEnabled();
        if (level == Level.WARNING) return logger.isWarnEnabled();
        return level == Level.INFO ? logger.isInfoEnabled() : logger.isDebugEnabled();
    }

    @Override
    public void write(LogLine line) {
        Level level = line.level();
        if (!hasSlf4j) {
            System.getLogger(line.logger()).log(level, line.text(), line.cause());
            return;
        }
        Logger logger = LoggerFactory.getLogger(line.logger());
        if (hasKeyValuePairs) {
            writeWithPairs(logger, line);
        } else if (level == Level.ERROR) {
            logger.error(line.text(), line.cause());
        } else if (level == Level.WARNING) {
            logger.warn(line.text(), line.cause());
        } else if (level == Level.INFO) {
            logger.info(line.text(), line.cause());
        } else {
            logger.debug(line.text(), line.cause());
        }
    }

    private static void writeWithPairs(Logger logger, LogLine line) {
        String level = line.level() == Level.WARNING ? "WARN" : line.level().name();
        LoggingEventBuilder event = logger.atLevel(org.slf4j.event.Level.valueOf(level));
        for (Map.Entry<String, @Nullable Object> detail : line.details().entrySet()) {
            event = event.addKeyValue(detail.getKey(), detail.getValue());
        }
        event.setCause(line.cause()).log(line.message());
    }
}
