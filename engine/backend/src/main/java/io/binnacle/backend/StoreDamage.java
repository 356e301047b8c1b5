package io.binnacle.backend;

import io.binnacle.bolt.BoltException;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes errors caused by a request, which fail only that request, from a corrupted or unreadable database. In
 * the latter case every later request would fail on the same page, so the member stops and lets the other members serve
 * its clients.
 */
public final class StoreDamage {

    private StoreDamage() {}

    /** Returns the database damage that caused the exception, or null if it has another cause. */
    public static @Nullable BoltException in(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof BoltException damage && damage.kind() != BoltException.Kind.CLOSED) return damage;
        }
        return null;
    }

    /** Whether the store itself threw this exception, in which case any other reader would fail too. */
    public static boolean isFromStore(RuntimeException thrown) {
        return thrown instanceof BoltException;
    }
}
