package io.binnacle.etcdutl;

import io.binnacle.base.json.JsonWriter;
import io.binnacle.command.Output;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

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
            JsonWriter json = new JsonWriter(line.append('\t'))
                    .withoutHtmlEscapes()
                    .spaced()
                    .open('{');
            for (int i = 0; i < fields.length; i += 2) json.field(fields[i].toString(), fields[i + 1]);
            json.close('}');
        }
        err.line(line.toString());
    }

    void info(String message, Object... fields) {
        line("info", message, fields);
    }
}
