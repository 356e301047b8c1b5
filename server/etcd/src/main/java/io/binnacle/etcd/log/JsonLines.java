package io.binnacle.etcd.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import io.binnacle.base.GoJson;
import java.nio.charset.StandardCharsets;

/**
 * One JSON object per line, in etcd's format: {@code level}, {@code ts}, {@code logger} (for the few named loggers),
 * {@code caller}, {@code msg}, the event's fields in order, and finally a stack trace at error level and above.
 */
public final class JsonLines extends EncoderBase<ILoggingEvent> {

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(256)
                .append("{\"level\":\"")
                .append(LineFields.level(event))
                .append("\",\"ts\":\"");
        LineFields.appendTime(line, event);
        line.append('"');
        String logger = LineFields.logger(event);
        if (!logger.isEmpty()) GoJson.quote(line.append(",\"logger\":"), logger);
        line.append(",\"caller\":\"").append(LineFields.caller(event)).append('"');
        GoJson.quote(line.append(",\"msg\":"), event.getFormattedMessage());
        if (event.getKeyValuePairs() != null && !event.getKeyValuePairs().isEmpty()) {
            LineFields.appendFields(line.append(','), event, false);
        }
        String trace = LineFields.stackTrace(event);
        if (!trace.isEmpty()) GoJson.quote(line.append(",\"stacktrace\":"), trace);
        return line.append("}\n").toString().getBytes(StandardCharsets.UTF_8);
    }
}
