package io.binnacle.backend;

import io.binnacle.bolt.BoltException;
import org.jspecify.annotations.Nullable;

/**
 * Tells what a request provokes, which ends that request alone, from a database that is damaged or that the disk
 * refuses to read: every request after it would fail on the same page, so the member ends and leaves its clients to the
 * others.
 */
public final class StoreDamage {

    private StoreDamage() {}

    /** The damage behind something that was thrown; null if it is about something else. */
    public static @Nullable BoltException in(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof BoltException damage && damage.kind() != BoltException.Kind.CLOSED) return damage;
        }
        return null;
    }

    /** Whether the store itself threw this, so that no other reader would fare better. */
    public static boolean isFromStore(RuntimeException thrown) {
        return thrown instanceof BoltException;
    }
}
