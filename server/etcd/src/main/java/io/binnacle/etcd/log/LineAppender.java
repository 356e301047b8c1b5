package io.binnacle.etcd.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.event.KeyValuePair;

/** Formats log events and passes them to one output. */
final class LineAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    /** How long to wait for pending lines when the process exits or this output closes. */
    private static final long LAST_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final boolean console;
    private final Logger logger;
    private final LineQueue queue;

    LineAppender(boolean console, LineOutput output, Logger logger) {
        this.console = console;
        this.logger = logger;
        this.queue = LineQueue.open(output, this::missing);
    }

    private byte[] encode(ILoggingEvent event) {
        return console ? LineFormat.console(event) : LineFormat.json(event);
    }

    private byte[] missing(long lines) {
        LoggingEvent event = new LoggingEvent(
                LineAppender.class.getName(), logger, Level.WARN, "log lines were dropped", null, null);
        event.setKeyValuePairs(List.of(new KeyValuePair("lines", lines)));
        return encode(event);
    }

    /** Flushes fatal and panic lines, since the process may exit right after them. */
    @Override
    protected void append(ILoggingEvent event) {
        queue.put(encode(event));
        if (LineFormat.isMarked(event, Markers.FATAL) || LineFormat.isMarked(event, Markers.PANIC)) flush();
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
