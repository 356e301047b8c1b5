package io.binnacle.etcdutl;

import io.binnacle.base.command.Output;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.StringJoiner;

/** Writes tab-separated log lines to standard error: time, level, source, message, and fields as JSON. */
final class UtlLog {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXX");
    private final Output err;
    private final String from;

    UtlLog(Output err, String from) {
        this.err = err;
        this.from = from;
    }

    /** Fields are name-value pairs; each value is a string, number, boolean or list of strings. */
    void line(String level, String message, Object... fields) {
        StringBuilder line = new StringBuilder(
                TIME.format(OffsetDateTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS)));
        line.append('\t').append(level).append('\t').append(from).append('\t').append(message);
        if (fields.length > 0) {
            StringJoiner json = new StringJoiner(", ", "\t{", "}");
            for (int i = 0; i < fields.length; i += 2) json.add("\"" + fields[i] + "\": " + value(fields[i + 1]));
            line.append(json);
        }
        err.line(line.toString());
    }

    void info(String message, Object... fields) {
        line("info", message, fields);
    }

    private static String value(Object value) {
        if (value instanceof String text) {
            return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
        }
        if (value instanceof Iterable<?> list) {
            StringJoiner json = new StringJoiner(", ", "[", "]");
            list.forEach(each -> json.add(value(each)));
            return json.toString();
        }
        return value.toString();
    }
}
