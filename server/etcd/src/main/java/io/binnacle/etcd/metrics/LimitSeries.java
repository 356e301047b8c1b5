package io.binnacle.etcd.metrics;

import io.binnacle.base.SharedBudget;
import io.binnacle.base.metrics.Series;
import io.binnacle.etcd.net.HostShares;
import io.binnacle.io.Clock;
import io.binnacle.rpc.netty.ServerMemory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Exports the limits on what clients may hold, and logs when one is reached, at most once a minute each. Every
 * connection that is closed for its buffers is logged. Thread-safe.
 */
public final class LimitSeries implements Series.Family {

    private static final Logger LOG = LoggerFactory.getLogger(LimitSeries.class);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final String MORE_HEAP = "the memory limit (or -Xmx in BINNACLE_JAVA_OPTS)";
    private static final String MORE_OF_BOTH = "the limit on open files (ulimit -n) or " + MORE_HEAP;

    private final Clock clock;
    private final List<Limit> limits = new CopyOnWriteArrayList<>();

    private final class Limit {
        final String name;
        final SharedBudget budget;
        final AtomicLong reached = new AtomicLong();
        private final AtomicLong nextLineNanos = new AtomicLong(clock.nanoTime());

        Limit(String name, SharedBudget budget) {
            this.name = name;
            this.budget = budget;
        }

        void reach(String message, String toRaise) {
            long times = reached.incrementAndGet();
            long now = clock.nanoTime();
            long due = nextLineNanos.get();
            if (now - due < 0 || !nextLineNanos.compareAndSet(due, now + QUIET_NANOS)) return;
            warning(times, toRaise).log(message);
        }

        LoggingEventBuilder warning(long times, String toRaise) {
            return LOG.atWarn()
                    .addKeyValue("limit", name)
                    .addKeyValue("max", budget.max())
                    .addKeyValue("times-reached", times)
                    .addKeyValue("remedy", "find the client that holds too many, or raise " + toRaise);
        }
    }

    /** Follows the limits that a member and a proxy have in common. */
    public LimitSeries(HostShares shares, ServerMemory memory, Clock clock) {
        this.clock = clock;
        add(
                "client_connections",
                shares.clients().connections(),
                "too many client connections; further ones may only probe",
                MORE_OF_BOTH);
        add(
                "metrics_connections",
                shares.metrics().connections(),
                "too many metrics connections; closing idle ones",
                MORE_OF_BOTH);
        add("call_bytes", shares.clients().callBytes(), "too many open calls; refusing further ones", MORE_HEAP);
        Limit buffered = new Limit("buffer_bytes", memory.heap());
        limits.add(buffered);
        memory.onEviction(eviction -> buffered.warning(buffered.reached.incrementAndGet(), MORE_HEAP)
                .addKeyValue("remote-addr", eviction.remoteAddress())
                .addKeyValue("buffered-bytes", eviction.bytes())
                .log("too many unfinished requests and unread responses; closing a connection"));
    }

    /** Also follows the limits that only a member has. */
    public LimitSeries ofMember(
            SharedBudget peerConnections, SharedBudget watcherBytes, SharedBudget indexBytes, SharedBudget tokenBytes) {
        add("index_bytes", indexBytes, "the key index has no room; refusing writes that need it", MORE_HEAP);
        add("peer_connections", peerConnections, "too many peer connections; closing idle ones", MORE_OF_BOTH);
        add("token_bytes", tokenBytes, "too many login tokens; dropping the longest unused", MORE_HEAP);
        add("watcher_bytes", watcherBytes, "too many watchers; refusing further ones", MORE_HEAP);
        LoggingEventBuilder line = LOG.atInfo();
        for (Limit limit : limits) line = line.addKeyValue(limit.name, limit.budget.max());
        line.log("limits on what clients may hold");
        return this;
    }

    private void add(String name, SharedBudget budget, String message, String toRaise) {
        Limit limit = new Limit(name, budget);
        limits.add(limit);
        budget.onReached(() -> limit.reach(message, toRaise));
    }

    @Override
    public void write(StringBuilder out) {
        write(out, "binnacle_limit_max", "gauge", "How much clients may hold.", limit -> limit.budget.max());
        write(out, "binnacle_limit_used", "gauge", "How much clients hold.", limit -> limit.budget.used());
        write(
                out,
                "binnacle_limit_reached_total",
                "counter",
                "Times the limit was reached.",
                limit -> limit.reached.get());
    }

    private void write(StringBuilder out, String name, String type, String help, ToLongFunction<Limit> value) {
        Series.head(out, name, type, help);
        for (Limit limit : limits) {
            Series.line(out, name, "limit=\"" + limit.name + "\"", (double) value.applyAsLong(limit));
        }
    }
}
