package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.binnacle.io.Clock;
import io.binnacle.rpc.RequestFailure;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class UnexpectedErrorsTest {

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger log = (Logger) LoggerFactory.getLogger(UnexpectedErrors.class);
    private long nowNanos;

    private final UnexpectedErrors errors = new UnexpectedErrors(new Clock() {
        @Override
        public long nanoTime() {
            return nowNanos;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    });

    @BeforeEach
    void listen() {
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
    }

    @AfterEach
    void leave() {
        log.detachAppender(lines);
        log.setLevel(null);
    }

    private String series() {
        StringBuilder out = new StringBuilder();
        errors.write(out);
        return out.toString();
    }

    @Test
    void aFailureNamesPathAndCauseInALineOfBoundedLength() {
        StackOverflowError deep = new StackOverflowError();
        StackTraceElement[] frames = new StackTraceElement[1000];
        Arrays.fill(frames, new StackTraceElement("Deep", "down", "Deep.java", 1));
        deep.setStackTrace(frames);

        errors.accept(new RequestFailure("/etcdserverpb.KV/Txn", deep));

        assertThat(lines.list).hasSize(1);
        ILoggingEvent line = lines.list.getFirst();
        assertThat(line.getKeyValuePairs())
                .extracting(pair -> pair.key + "=" + pair.value)
                .containsExactly("path=/etcdserverpb.KV/Txn", "error=java.lang.StackOverflowError");
        assertThat(line.getThrowableProxy().getStackTraceElementProxyArray()).hasSizeLessThanOrEqualTo(30);
        assertThat(series()).contains("binnacle_unexpected_errors_total 1\n");
    }

    @Test
    void aFloodIsCountedWholeAndToldInAFewLinesAMinute() {
        for (int at = 0; at < 1000; at++) errors.accept(new RequestFailure("/x", new IllegalStateException("broken")));
        assertThat(lines.list).hasSize(10);

        nowNanos += TimeUnit.MINUTES.toNanos(1);
        errors.accept(new IllegalStateException("broken"));
        assertThat(lines.list).hasSize(11);
        assertThat(lines.list.getLast().getKeyValuePairs())
                .extracting(pair -> pair.key + "=" + pair.value)
                .contains("left-out=990");
        assertThat(series()).contains("binnacle_unexpected_errors_total 1001\n");
    }
}
