package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import java.time.DateTimeException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Tells what a put or deletion did, and when. Thread-safe. */
record ChangeClassifier(Decoder decoder) {
    /** A change that has just been made. */
    Change ofPresent(boolean delete, KeyValue pair, Instant now) {
        return new Change(kind(delete, pair), pair, now);
    }

    Change ofPast(boolean delete, KeyValue pair) {
        return new Change(kind(delete, pair), pair, stated(pair));
    }

    /** A store keeps no times, but Kubernetes renews its leases every few seconds and writes the time into them. */
    @Nullable
    Instant stated(KeyValue pair) {
        // A snapshot is dated before its prefixes are known.
        return pair.version() > 1 && pair.key().toUtf8().contains("/leases/") ? renewed(pair) : null;
    }

    private ChangeLogEntry.Kind kind(boolean delete, KeyValue pair) {
        return ChangeLogEntry.Kind.of(delete, pair, decoder.key(pair.key()));
    }

    private @Nullable Instant renewed(KeyValue lease) {
        Decoded decoded = decoder.decode(lease);
        try {
            Instant time =
                    Instant.parse(decoded.tree().get("spec").get("renewTime").text());
            return Instant.ofEpochMilli(time.toEpochMilli());
        } catch (DateTimeException | ArithmeticException _) {
            return null; // any client may have written any bytes
        }
    }
}
