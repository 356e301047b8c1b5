package io.binnacle.etcd.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import io.binnacle.member.replication.transport.http.PeerRoutes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class SamplingTest {
    private final Sampling sampling = new Sampling();

    private long passedInTenSeconds(Class<?> logger, int peers) {
        return IntStream.range(0, 100)
                .filter(tenth -> {
                    LoggingEvent event = new LoggingEvent();
                    event.setLoggerName(logger.getName());
                    event.setLevel(Level.WARN);
                    event.setMessage("request cluster ID mismatch");
                    event.addKeyValuePair(new KeyValuePair("remote-peer-id", tenth % peers));
                    event.setTimeStamp(tenth * 100L);
                    return sampling.decide(event) != FilterReply.DENY;
                })
                .count();
    }

    @Test
    void aWarningThatEachDialRepeatsPassesOnceInFiveSecondsForEachPeer() {
        assertThat(passedInTenSeconds(PeerRoutes.class, 3)).isEqualTo(6);
        assertThat(passedInTenSeconds(Logs.class, 3)).isEqualTo(100);
    }
}
