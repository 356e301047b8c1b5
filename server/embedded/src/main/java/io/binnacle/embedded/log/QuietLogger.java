package io.binnacle.embedded.log;

import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.KeyValuePair;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LoggingEventAware;

/** A logger of the bundled SLF4J, which passes its lines to {@link QuietLoggers}. */
final class QuietLogger extends LegacyAbstractLogger implements LoggingEventAware {

    QuietLogger(String name) {
        this.name = name;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return QuietLoggers.takes(name, Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
        return QuietLoggers.takes(name, Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return QuietLoggers.takes(name, Level.WARNING);
    }

    @Override
    public boolean isErrorEnabled() {
        return QuietLoggers.takes(name, Level.ERROR);
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            org.slf4j.event.Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        write(level, MessageFormatter.basicArrayFormat(pattern, arguments), Map.of(), cause);
    }

    @Override
    public void log(LoggingEvent event) {
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        if (event.getKeyValuePairs() != null) {
            for (KeyValuePair pair : event.getKeyValuePairs()) details.put(pair.key, pair.value);
        }
        write(
                event.getLevel(),
                MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()),
                details,
                event.getThrowable());
    }

    private void write(
            org.slf4j.event.Level level,
            @Nullable String message,
            Map<String, @Nullable Object> details,
            @Nullable Throwable cause) {
        Level same = level == org.slf4j.event.Level.WARN ? Level.WARNING : Level.valueOf(level.name());
        QuietLoggers.write(new LogLine(name, same, String.valueOf(message), details, cause));
    }
}
