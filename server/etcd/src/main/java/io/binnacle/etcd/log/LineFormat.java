package io.binnacle.etcd.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.binnacle.base.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.slf4j.event.KeyValuePair;

/** etcd's two log formats. Stateless. */
public final class LineFormat {

    /** Loggers named after our own classes are omitted; only short logger names are shown. */
    private static final String OWN_PREFIX = "io.binnacle.";

    private static final int FRAMES_MAX = 32;

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSXX").withZone(ZoneId.systemDefault());

    private LineFormat() {}

    /**
     * One JSON object: {@code level}, {@code ts}, {@code logger} (for the few named loggers), {@code caller},
     * {@code msg}, the event's fields in order, and finally a stack trace at error level and above.
     */
    public static byte[] json(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(256);
        JsonWriter json = new JsonWriter(line)
                .open('{')
                .field("level", level(event))
                .field("ts", TIMESTAMP.format(event.getInstant()));
        String logger = logger(event);
        if (!logger.isEmpty()) json.field("logger", logger);
        json.field("caller", caller(event)).field("msg", event.getFormattedMessage());
        writeFields(json, event);
        String trace = stackTrace(event);
        if (!trace.isEmpty()) json.field("stacktrace", trace);
        json.close('}');
        return line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The human-readable format: time, level, logger, caller, message and the fields as a JSON object, separated by
     * tabs. Empty parts are omitted. A stack trace follows on separate lines.
     */
    static byte[] console(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(256).append(TIMESTAMP.format(event.getInstant()));
        line.append('\t').append(level(event));
        String logger = logger(event);
        if (!logger.isEmpty()) line.append('\t').append(logger);
        line.append('\t').append(caller(event)).append('\t').append(event.getFormattedMessage());
        if (event.getKeyValuePairs() != null && !event.getKeyValuePairs().isEmpty()) {
            JsonWriter json = new JsonWriter(line.append('\t')).spaced().open('{');
            writeFields(json, event);
            json.close('}');
        }
        String trace = stackTrace(event);
        if (!trace.isEmpty()) line.append('\n').append(trace);
        return line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Markers carry etcd's levels {@code fatal} and {@code panic}, which SLF4J does not have. */
    private static String level(ILoggingEvent event) {
        if (isMarked(event, Markers.FATAL)) return "fatal";
        if (isMarked(event, Markers.PANIC)) return "panic";
        return event.getLevel() == Level.TRACE
                ? "debug"
                : event.getLevel().toString().toLowerCase(Locale.ROOT);
    }

    static boolean isMarked(ILoggingEvent event, org.slf4j.Marker marker) {
        return event.getMarkerList() != null && event.getMarkerList().contains(marker);
    }

    /** The logger's name; empty for one of our own classes. */
    private static String logger(ILoggingEvent event) {
        String logger = event.getLoggerName();
        return logger.startsWith(OWN_PREFIX) ? "" : logger;
    }

    /** The last package segment, file name and line number. */
    private static String caller(ILoggingEvent event) {
        StackTraceElement[] frames = event.getCallerData();
        if (frames == null || frames.length == 0) return "unknown:0";
        return place(frames[0]);
    }

    private static String place(StackTraceElement frame) {
        String name = frame.getClassName();
        int dot = name.lastIndexOf('.');
        String packageName = dot < 0 ? "" : name.substring(name.lastIndexOf('.', dot - 1) + 1, dot);
        return packageName + "/" + frame.getFileName() + ":" + frame.getLineNumber();
    }

    /**
     * The exception's stack trace if there is one. Otherwise the log call's stack trace, which is empty below error
     * level.
     */
    private static String stackTrace(ILoggingEvent event) {
        if (event.getThrowableProxy() != null) return ThrowableProxyUtil.asString(event.getThrowableProxy());
        if (!event.getLevel().isGreaterOrEqual(Level.ERROR) || event.getCallerData() == null) return "";
        StringBuilder trace = new StringBuilder();
        StackTraceElement[] frames = event.getCallerData();
        for (int i = 0; i < Math.min(frames.length, FRAMES_MAX); i++) {
            trace.append(i == 0 ? "" : "\n")
                    .append(frames[i].getClassName())
                    .append('.')
                    .append(frames[i].getMethodName())
                    .append("\n\t")
                    .append(place(frames[i]));
        }
        return trace.toString();
    }

    /** Writes the event's fields in order, into an open object. */
    private static void writeFields(JsonWriter json, ILoggingEvent event) {
        if (event.getKeyValuePairs() == null) return;
        for (KeyValuePair pair : event.getKeyValuePairs()) json.field(pair.key, pair.value);
    }
}
