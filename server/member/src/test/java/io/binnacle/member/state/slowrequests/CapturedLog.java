package io.binnacle.member.state.slowrequests;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.slf4j.LoggerFactory;

/** Collects one logger's lines in {@link #list} until it is closed. */
public final class CapturedLog extends ListAppender<ILoggingEvent> implements AutoCloseable {

    private final Logger logger;

    public CapturedLog(String name, Level level) {
        logger = (Logger) LoggerFactory.getLogger(name);
        start();
        logger.setLevel(level);
        logger.addAppender(this);
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.setLevel(null);
    }
}
