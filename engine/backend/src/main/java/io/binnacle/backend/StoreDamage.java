package io.binnacle.backend;

import io.binnacle.bolt.BoltException;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes errors caused by a request, which fail only that request, from a corrupted or unreadable database. In
 * the latter case every later request would fail on the same page, so the member stops and lets the other members serve
 * its clients, if there are any.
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

    /** A scan of the records has failed on what it read. */
    public static final class BadRecord extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        public BadRecord(RuntimeException cause) {
            super("a record of the database cannot be read: " + cause.getMessage(), cause);
        }
    }

    /** Whether the exception shows that the file's bytes are wrong. A disk that fails does not show that. */
    public static boolean isInContents(Throwable thrown) {
        BoltException damage = in(thrown);
        if (damage == null) return thrown instanceof BadRecord;
        return switch (damage.kind()) {
            case INVALID_DATABASE, CHECKSUM_ERROR, CORRUPT_PAGE, TRUNCATED -> true;
            case VERSION_MISMATCH, LOCKED, DISK_FAILED, CLOSED -> false;
        };
    }

    /**
     * Whether the store itself threw this exception, and any other reader would fail too. That is not so for a damaged
     * page, which the member learns of from {@link Backend#damage}.
     */
    public static boolean isFromStore(RuntimeException thrown) {
        return thrown instanceof BoltException failed && failed.kind() != BoltException.Kind.CORRUPT_PAGE;
    }
}
