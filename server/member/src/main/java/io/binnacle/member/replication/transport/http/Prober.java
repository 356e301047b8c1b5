package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes a peer and reports the round-trip time and any large clock drift. Informational only. Confined to
 * the link's event loop.
 */
final class Prober {

    private static final Logger LOG = LoggerFactory.getLogger(Prober.class);

    /** Shorter than a connection stays pooled. Otherwise each probe would cost a TLS handshake, and measure it. */
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(2500);

    /** How long a probe may stay unanswered, as in etcd. */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** etcd probes through two pools of connections, and logs each by its name. We have one pool. */
    private static final List<String> NAMES = List.of("ROUND_TRIPPER_RAFT_MESSAGE", "ROUND_TRIPPER_SNAPSHOT");

    private static final long HEALTHY_POLL_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long UNHEALTHY_POLL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long DRIFT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double SMOOTHING = 0.125; // weight of the newest round trip

    private final PeerLink link;
    private final Loop loop;
    private @Nullable HttpClientCall call;
    private long sentNanos;
    private boolean healthy;
    private String error = "";
    private double smoothedNanos;
    private long driftNanos;
    private boolean stopped;

    Prober(PeerLink link) {
        this.link = link;
        this.loop = link.loop();
    }

    void start() {
        var unused = loop.schedule(this::probe, PROBE_NANOS);
        pollLater(UNHEALTHY_POLL_NANOS);
    }

    void stop() {
        stopped = true;
        if (call != null) call.abort();
    }

    private void probe() {
        if (stopped) return;
        var unused = loop.schedule(this::probe, PROBE_NANOS);
        if (call != null) { // the previous probe is still pending
            if (loop.nanoTime() - sentNanos < ANSWER_NANOS) return;
            call.abort();
            answered(new PeerAnswer.Failed("i/o timeout"));
        }
        sentNanos = loop.nanoTime();
        call = link.open(
                link.urls().pick(), "GET", "/raft/probing", Metadata.EMPTY, 0, new AnswerCollector(this::answered));
    }

    /** Validates a probe response. Returns the error, or an empty string if there is none. */
    private String understand(Bytes body, long roundTripNanos) {
        try {
            Json answer = Json.parse(body);
            if (!answer.get("OK").isTrue()) return "unhealthy";
            Instant theirs = Instant.parse(answer.get("Now").text());
            long apartNanos = Duration.between(
                            theirs, Instant.ofEpochMilli(link.clock().wallMillis()))
                    .toNanos();
            driftNanos = apartNanos - roundTripNanos / 2;
            return "";
        } catch (BadJson | DateTimeParseException | ArithmeticException strange) {
            return "invalid probe response: " + strange.getMessage();
        }
    }

    private void answered(PeerAnswer answer) {
        call = null;
        long roundTripNanos = loop.nanoTime() - sentNanos;
        error = switch (answer) {
            case PeerAnswer.Answered response -> understand(response.body(), roundTripNanos);
            case PeerAnswer.Failed(String why) -> why;
        };
        healthy = error.isEmpty();
        if (healthy) smoothedNanos += (roundTripNanos - smoothedNanos) * (smoothedNanos == 0 ? 1 : SMOOTHING);
    }

    private void pollLater(long nanos) {
        var unused = loop.schedule(this::poll, nanos);
    }

    private void poll() {
        if (stopped) return;
        NAMES.forEach(this::report);
        pollLater(healthy ? HEALTHY_POLL_NANOS : UNHEALTHY_POLL_NANOS);
    }

    private void report(String name) {
        if (!healthy) {
            LOG.atWarn()
                    .addKeyValue("round-tripper-name", name)
                    .addKeyValue("remote-peer-id", Member.hex(link.id()))
                    .addKeyValue("rtt", millis(smoothedNanos))
                    .addKeyValue("error", error)
                    .log("prober detected unhealthy status");
        } else if (Math.abs(driftNanos) > DRIFT_NANOS) {
            LOG.atWarn()
                    .addKeyValue("round-tripper-name", name)
                    .addKeyValue("remote-peer-id", Member.hex(link.id()))
                    .addKeyValue("clock-drift", millis((double) driftNanos))
                    .addKeyValue("rtt", millis(smoothedNanos))
                    .log("prober found high clock drift");
        }
        link.events().roundTrip(link.id(), (long) smoothedNanos);
    }

    private static String millis(double nanos) {
        return nanos == 0 ? "0s" : Math.round(nanos / 1000) / 1000.0 + "ms";
    }
}
