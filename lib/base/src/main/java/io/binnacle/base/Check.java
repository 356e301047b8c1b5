package io.binnacle.base;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import org.jspecify.annotations.Nullable;

/**
 * Invariant checks that stay enabled in production.
 *
 * <p>A broken invariant means the program's view of its own state is wrong, so there is no attempt to recover: the
 * agent that hits it stops, which stops the member. Invalid input is not a broken invariant; it gets its own error
 * value or exception.
 */
public final class Check {

    private Check() {}

    /** Throws {@link BrokenInvariant} with the formatted message unless {@code holds}. */
    @FormatMethod
    public static void that(boolean holds, @FormatString String message, Object... arguments) {
        if (!holds) throw new BrokenInvariant(String.format(message, arguments));
    }

    /**
     * Throws {@link BrokenInvariant} unless {@code holds}. Intended for hot paths, since it allocates no varargs array.
     */
    public static void that(boolean holds, String message) {
        if (!holds) throw new BrokenInvariant(message);
    }

    /** The value, which must not be null. */
    public static <T> T present(@Nullable T value) {
        if (value == null) throw new BrokenInvariant("required value is null");
        return value;
    }

    /** Thrown by {@link Check#that}. Never caught except to report it and stop. */
    public static final class BrokenInvariant extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        public BrokenInvariant(String message) {
            super(message);
        }
    }
}
