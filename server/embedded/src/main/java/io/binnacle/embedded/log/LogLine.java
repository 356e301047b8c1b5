package io.binnacle.embedded.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.System.Logger.Level;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One line of a member's log, in types that every JVM has. */
public record LogLine(
        String logger,
        Level level,
        String message,
        Map<String, @Nullable Object> details,
        @Nullable Throwable cause) {

    /** The message with its details, for a log that has no place for them. */
    public String text() {
        StringBuilder text = new StringBuilder(message);
        details.forEach((key, value) ->
                text.append(' ').append(key).append("=\"").append(value).append('"'));
        return text.toString();
    }

    /** Writes it as words, for a parent JVM. */
    public void addTo(List<String> words) {
        words.addAll(List.of(logger, level.name(), cause == null ? message : message + "\n" + trace(cause)));
        details.forEach((key, value) -> words.addAll(List.of(key, String.valueOf(value))));
    }

    /** Reads what {@link #addTo} wrote. */
    public static LogLine of(Deque<String> words) {
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        LogLine line = new LogLine(words.remove(), Level.valueOf(words.remove()), words.remove(), details, null);
        while (!words.isEmpty()) details.put(words.remove(), words.remove());
        return line;
    }

    /** The stack trace as text. */
    public static String trace(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
