package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.Node;
import io.binnacle.objects.Pause;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether kube-controller-manager runs, by the rule of its own election: a holder that has not written the Lease
 * for its whole duration leads no more. No two clocks are compared.
 */
record ControllerLease(Decoder decoder) {
    private static final long USUAL_SECONDS = 15;
    private static final long SECONDS_MAX = 600;
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** What the Lease shows. */
    sealed interface State {}

    /** A holder renews it. */
    record Running() implements State {}

    /** No controller acts for as long as the key keeps this mod revision. */
    record Stopped(Bytes key, long modRevision) implements State {}

    /** There is no Lease, or the user may not read it. */
    record Unknown() implements State {}

    @Nullable
    KeyValue read(LiveCluster cluster) throws IOException {
        return cluster.getIfAllowed(decoder.prefixes().key("leases", "kube-system", "kube-controller-manager"));
    }

    /** Returns at the Lease's next renewal, or else after its duration. */
    State watch(LiveCluster cluster) throws IOException {
        KeyValue first = read(cluster);
        if (first == null) return new Unknown();
        long endNanos = System.nanoTime() + duration(first).toNanos();
        for (boolean expired = false; !expired; ) {
            Pause.REAL.waitNanos(PAUSE.toNanos());
            expired = System.nanoTime() - endNanos >= 0;
            KeyValue now = read(cluster);
            if (now == null || now.modRevision() != first.modRevision()) return new Running();
        }
        return new Stopped(first.key(), first.modRevision());
    }

    private Duration duration(KeyValue lease) {
        Node seconds = decoder.decode(lease).tree().get("spec", "leaseDurationSeconds");
        return Duration.ofSeconds(seconds.exists() ? Math.clamp(seconds.whole(), 1, SECONDS_MAX) : USUAL_SECONDS);
    }
}
