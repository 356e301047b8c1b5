package io.binnacle.etcd.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import io.binnacle.base.json.JsonWriter;
import java.nio.charset.StandardCharsets;

/**
 * The human-readable log format: time, level, logger, caller, message and the fields as a JSON object, separated by
 * tabs. Empty parts are omitted. A stack trace follows on separate lines.
 */
final class ConsoleLines extends EncoderBase<ILoggingEvent> {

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
        StringBuilder line = new StringBuilder(256).append(LineFields.time(event));
        line.append('\t').append(LineFields.level(event));
        String logger = LineFields.logger(event);
        if (!logger.isEmpty()) line.append('\t').append(logger);
        line.append('\t').append(LineFields.caller(event)).append('\t').append(event.getFormattedMessage());
        if (event.getKeyValuePairs() != null && !event.getKeyValuePairs().isEmpty()) {
            JsonWriter json = new JsonWriter(line.append('\t')).spaced().open('{');
            LineFields.writeFields(json, event);
            json.close('}');
        }
        String trace = LineFields.stackTrace(event);
        if (!trace.isEmpty()) line.append('\n').append(trace);
        return line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }
}
