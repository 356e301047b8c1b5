package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.binnacle.base.SharedBudget;
import io.binnacle.etcd.net.HostShares;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.state.slowrequests.CapturedLog;
import io.binnacle.rpc.netty.ServerMemory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LimitSeriesTest {

    private final SimTime time = new SimTime();

    @Test
    void aLimitThatIsReachedIsCountedEachTimeAndLoggedOnceAMinute() {
        SharedBudget peers = new SharedBudget(1);
        SharedBudget watchers = new SharedBudget(10);
        LimitSeries series = new LimitSeries(HostShares.ofProcess(1), ServerMemory.ofProcess(), new SimClock(time, 0))
                .ofMember(peers, watchers, new SharedBudget(1), new SharedBudget(5));
        CapturedLog lines = new CapturedLog(LimitSeries.class.getName(), Level.INFO);
        try (lines) {
            for (int second = 0; second <= 61; second++) {
                assertThat(watchers.tryTake(7)).isEqualTo(second == 0);
                time.advance(TimeUnit.SECONDS.toNanos(1));
            }
            peers.take(1);
        }

        assertThat(lines.list)
                .extracting(
                        line -> line.getKeyValuePairs().subList(0, 3).toString().replace("\"", ""))
                .containsExactly(
                        "[limit=watcher_bytes, max=10, times-reached=1]",
                        "[limit=watcher_bytes, max=10, times-reached=61]",
                        "[limit=peer_connections, max=1, times-reached=1]");
        StringBuilder page = new StringBuilder();
        series.write(page);
        assertThat(page.toString().lines())
                .contains(
                        "binnacle_limit_max{limit=\"token_bytes\"} 5",
                        "binnacle_limit_max{limit=\"watcher_bytes\"} 10",
                        "binnacle_limit_used{limit=\"watcher_bytes\"} 7",
                        "binnacle_limit_reached_total{limit=\"watcher_bytes\"} 61",
                        "binnacle_limit_reached_total{limit=\"client_connections\"} 0");
    }
}
