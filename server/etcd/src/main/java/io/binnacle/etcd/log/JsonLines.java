package io.binnacle.etcd.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import io.binnacle.base.json.JsonWriter;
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
        StringBuilder line = new StringBuilder(256);
        JsonWriter json = new JsonWriter(line)
                .open('{')
                .field("level", LineFields.level(event))
                .field("ts", LineFields.time(event));
        String logger = LineFields.logger(event);
        if (!logger.isEmpty()) json.field("logger", logger);
        json.field("caller", LineFields.caller(event)).field("msg", event.getFormattedMessage());
        LineFields.writeFields(json, event);
        String trace = LineFields.stackTrace(event);
        if (!trace.isEmpty()) json.field("stacktrace", trace);
        json.close('}');
        return line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }
}
