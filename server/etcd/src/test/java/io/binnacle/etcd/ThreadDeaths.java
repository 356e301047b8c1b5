package io.binnacle.etcd;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.spi.FilterReply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Watches the log for the failure of a named thread, and kills that thread with {@link #FAULT} if it logs below error
 * level.
 */
public final class ThreadDeaths extends TurboFilter implements AutoCloseable {

    /** The message of the injected error. */
    public static final String FAULT = "injected";

    private final LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final CompletableFuture<Throwable> reported = new CompletableFuture<>();
    private final String thread;
    private final AppenderBase<ILoggingEvent> reports = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getMessage().startsWith("thread " + thread + " failed")
                    && event.getThrowableProxy() instanceof ThrowableProxy cause) {
                reported.complete(cause.getThrowable());
            }
        }
    };

    /** Takes effect until closed. */
    public ThreadDeaths(String thread) {
        this.thread = thread;
        reports.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(reports);
        logs.addTurboFilter(this);
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String message, Object[] values, Throwable cause) {
        if (!Thread.currentThread().getName().equals(thread)) return FilterReply.NEUTRAL;
        if (!level.equals(Level.ERROR)) throw new InternalError(FAULT);
        return FilterReply.ACCEPT;
    }

    /** Waits for the error that the log gives as the cause of the thread's death. */
    public Throwable reported() throws Exception {
        return reported.get(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        logs.getTurboFilterList().remove(this);
        logs.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(reports);
    }
}
