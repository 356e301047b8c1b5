package io.binnacle.etcdctl;

import io.binnacle.base.json.JsonWriter;
import io.binnacle.command.Output;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Writes JSON log lines to standard error, under a logger's name unless that is empty. Thread-safe. */
record JsonLog(Output err, String logger) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSXX");

    /** Fields are name-value pairs; each value is a string or a number. */
    void line(String level, String message, Object... fields) {
        JsonWriter json =
                new JsonWriter(new StringBuilder(256)).withoutHtmlEscapes().open('{');
        json.field("level", level).field("ts", TIME.format(OffsetDateTime.now(ZoneId.systemDefault())));
        if (!logger.isEmpty()) json.field("logger", logger);
        json.field("caller", "ctl/" + (logger.isEmpty() ? "etcdctl" : logger)).field("msg", message);
        for (int i = 0; i < fields.length; i += 2) {
            json.field(
                    fields[i].toString(), fields[i + 1] instanceof Number number ? number : fields[i + 1].toString());
        }
        err.line(json.close('}').toString()).flush();
    }
}
