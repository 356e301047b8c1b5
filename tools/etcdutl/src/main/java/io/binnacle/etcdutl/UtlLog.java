package io.binnacle.etcdutl;

import io.binnacle.base.json.JsonWriter;
import io.binnacle.command.Output;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes tab-separated log lines to standard error: time, level, source, message, and fields as JSON.
 *
 * @param fields those of every line that this one writes
 */
record UtlLog(Output err, String from, List<Map.Entry<String, Object>> fields) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXX");

    UtlLog(Output err, String from) {
        this(err, from, List.of());
    }

    /** A log with one more field, whose value is a string, number, boolean or list of strings. */
    UtlLog with(String name, Object value) {
        return new UtlLog(
                err,
                from,
                Stream.concat(fields.stream(), Stream.of(Map.entry(name, value)))
                        .toList());
    }

    void line(String level, String message) {
        StringBuilder line = new StringBuilder(
                TIME.format(OffsetDateTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS)));
        line.append('\t').append(level).append('\t').append(from).append('\t').append(message);
        if (!fields.isEmpty()) {
            JsonWriter json = new JsonWriter(line.append('\t'))
                    .withoutHtmlEscapes()
                    .spaced()
                    .open('{');
            fields.forEach(field -> json.field(field.getKey(), field.getValue()));
            json.close('}');
        }
        err.line(line.toString());
    }

    void info(String message) {
        line("info", message);
    }
}
