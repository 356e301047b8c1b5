package io.binnacle.etcdctl;

import io.binnacle.base.GoJson;
import io.binnacle.base.command.Output;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Writes JSON log lines to standard error. Thread-safe. */
final class JsonLog {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSXX");
    private final Output err;
    private final String logger;

    /** {@code logger} is the logger's name; empty for none. */
    JsonLog(Output err, String logger) {
        this.err = err;
        this.logger = logger;
    }

    /** A logger with a different name and the same output. */
    JsonLog named(String name) {
        return new JsonLog(err, name);
    }

    /** Fields are name-value pairs; each value is a string or a number. */
    void line(String level, String message, Object... fields) {
        StringBuilder line = new StringBuilder(256)
                .append("{\"level\":\"")
                .append(level)
                .append("\",\"ts\":\"")
                .append(TIME.format(OffsetDateTime.now(ZoneId.systemDefault())))
                .append('"');
        if (!logger.isEmpty()) line.append(",\"logger\":\"").append(logger).append('"');
        line.append(",\"caller\":\"ctl/")
                .append(logger.isEmpty() ? "etcdctl" : logger)
                .append("\",\"msg\":");
        GoJson.quotePlainly(line, message);
        for (int i = 0; i < fields.length; i += 2) {
            line.append(",\"").append(fields[i]).append("\":");
            if (fields[i + 1] instanceof Number number) {
                line.append(number);
            } else {
                GoJson.quotePlainly(line, fields[i + 1].toString());
            }
        }
        err.print(line.append("}\n").toString()).flush();
    }
}
