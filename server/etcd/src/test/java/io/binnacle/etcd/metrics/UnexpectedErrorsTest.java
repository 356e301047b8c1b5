package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.state.slowrequests.CapturedLog;
import io.binnacle.rpc.RequestFailure;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class UnexpectedErrorsTest {

    @AutoClose
    private final CapturedLog lines = new CapturedLog(UnexpectedErrors.class.getName(), Level.INFO);

    private final SimTime time = new SimTime();

    private final UnexpectedErrors errors = new UnexpectedErrors(new SimClock(time, 0));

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
    void anErrorIsRecentForAnHour() {
        assertThat(series()).contains("binnacle_unexpected_errors_recent 0\n");
        errors.accept(new IllegalStateException("broken"));
        time.advance(TimeUnit.MINUTES.toNanos(59));
        assertThat(series()).contains("binnacle_unexpected_errors_recent 1\n");
        time.advance(TimeUnit.MINUTES.toNanos(1));
        assertThat(series()).contains("binnacle_unexpected_errors_recent 0\n");
    }

    @Test
    void aFloodIsCountedWholeAndToldInAFewLinesAMinute() {
        for (int at = 0; at < 1000; at++) errors.accept(new RequestFailure("/x", new IllegalStateException("broken")));
        assertThat(lines.list).hasSize(10);

        time.advance(TimeUnit.MINUTES.toNanos(1));
        errors.accept(new IllegalStateException("broken"));
        assertThat(lines.list).hasSize(11);
        assertThat(lines.list.getLast().getKeyValuePairs())
                .extracting(pair -> pair.key + "=" + pair.value)
                .contains("left-out=990");
        assertThat(series()).contains("binnacle_unexpected_errors_total 1001\n");
    }
}
