package io.binnacle.etcd.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.event.KeyValuePair;

/** Formats log events and passes them to one output. */
final class LineAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    /** How long to wait for pending lines when the process exits or this output closes. */
    private static final long LAST_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Encoder<ILoggingEvent> shape;
    private final Logger logger;
    private final LineQueue queue;

    LineAppender(Encoder<ILoggingEvent> shape, LineOutput output, Logger logger) {
        this.shape = shape;
        this.logger = logger;
        this.queue = LineQueue.open(output, this::missing);
    }

    private byte[] missing(long lines) {
        LoggingEvent event = new LoggingEvent(
                LineAppender.class.getName(), logger, Level.WARN, "log lines were dropped", null, null);
        event.setKeyValuePairs(List.of(new KeyValuePair("lines", lines)));
        return shape.encode(event);
    }

    /** Flushes fatal and panic lines, since the process may exit right after them. */
    @Override
    protected void append(ILoggingEvent event) {
        queue.put(shape.encode(event));
        if (LineFields.isMarked(event, Markers.FATAL) || LineFields.isMarked(event, Markers.PANIC)) flush();
    }

    void flush() {
        queue.flush(LAST_NANOS_MAX);
    }

    @Override
    public void stop() {
        super.stop();
        queue.close(LAST_NANOS_MAX);
    }
}
