package io.binnacle.cloud.http;

import io.binnacle.objects.Pause;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats what no library repeats: requests to Swift, downloads that break, and most of Google's logins. The providers'
 * clients repeat their own requests, within the same limits. Thread-safe.
 */
public final class Retries {
    public static final int ATTEMPTS = 5;
    public static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    public static final Duration PAUSE_MAX = Duration.ofSeconds(20);
    private static final int CAUSES_MAX = 10;

    /** One attempt. */
    public interface Call<T> {
        T run() throws IOException;
    }

    /** Recognises the exceptions of a provider's client. */
    public interface Translation {
        /** The failure that the exception stands for, or null if it is not the client's. */
        @Nullable
        IOException of(Exception thrown);
    }

    private final Duration firstPause;
    private final Translation translation;
    private final int attempts;

    /** For requests that are sent without a provider's client. */
    public Retries(Duration firstPause) {
        this(firstPause, unused -> null, ATTEMPTS);
    }

    private Retries(Duration firstPause, Translation translation, int attempts) {
        this.firstPause = firstPause;
        this.translation = translation;
        this.attempts = attempts;
    }

    /** For a client that repeats its requests, so that only its failures need translating. */
    public static Retries leftToClient(Translation translation) {
        return new Retries(Duration.ZERO, translation, 1);
    }

    /** Returns the result of the first attempt that succeeds. */
    public <T> T run(Call<T> call) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return once(call);
            } catch (IOException e) {
                backOff(attempt, e);
            }
        }
    }

    /** Like {@link #run}, but an expected refusal gives an empty result. */
    public <T> Optional<T> unless(Predicate<HttpError> expected, Call<T> call) throws IOException {
        try {
            return Optional.of(run(call));
        } catch (HttpError e) {
            if (!expected.test(e)) throw e;
            return Optional.empty();
        }
    }

    /** Waits after a failed attempt, counted from 1, or throws its failure if there is to be no other. */
    public void backOff(int attempt, IOException failure) throws IOException {
        boolean passing =
                failure instanceof BrokenTransfer || (failure instanceof HttpError refusal && refusal.isTransient());
        if (!passing || attempt >= attempts) throw failure;
        long nanos = firstPause.toNanos() << (attempt - 1);
        long asked = failure instanceof HttpError refusal ? refusal.retryAfter().toNanos() : 0;
        Pause.REAL.waitNanos(
                Math.clamp(asked, nanos + ThreadLocalRandom.current().nextLong(nanos / 2), PAUSE_MAX.toNanos()));
    }

    /** Makes a single attempt, and takes our own failures out of the exceptions that the client wraps them in. */
    public <T> T once(Call<T> call) throws IOException {
        try {
            return call.run();
        } catch (IOException | RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) throw Pause.interrupted();
            for (Throwable cause : causes(e)) {
                if (cause instanceof BrokenTransfer
                        || cause instanceof HttpError
                        || cause instanceof AccessDeniedException) {
                    throw (IOException) cause;
                }
            }
            IOException translated = translation.of(e);
            if (translated != null) throw translated;
            if (e instanceof RuntimeException && e.getCause() instanceof IOException wrapped) throw wrapped;
            throw e;
        }
    }

    /** The failure and its causes, outermost first. */
    public static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
    }
}
