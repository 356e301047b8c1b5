package io.binnacle.cloud.http;

import io.binnacle.objects.Pause;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats what no library repeats: requests to Swift, downloads that break, and most of Google's logins. The providers'
 * clients repeat their own requests, within the same limits. Thread-safe.
 *
 * @param translation gives the failure that an exception of a provider's client stands for, or null
 */
public record Retries(int attempts, Duration firstPause, Function<Exception, @Nullable IOException> translation) {
    public static final int ATTEMPTS = 5;
    public static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    public static final Duration PAUSE_MAX = Duration.ofSeconds(20);
    private static final int CAUSES_MAX = 10;

    /** One attempt. */
    public interface Call<T> {
        T run() throws IOException;
    }

    /** For requests that are sent without a provider's client. */
    public Retries(Duration firstPause) {
        this(ATTEMPTS, firstPause, unused -> null);
    }

    /** For a client that repeats its requests, so that only its failures need translating. */
    public static Retries leftToClient(Function<Exception, @Nullable IOException> translation) {
        return new Retries(1, Duration.ZERO, translation);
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

    public <T> Optional<T> unless(int status, Call<T> call) throws IOException {
        return unless(refusal -> refusal.is(status), call);
    }

    /** Waits after a failed attempt, counted from 1, or throws its failure if there is to be no other. */
    public void backOff(int attempt, IOException failure) throws IOException {
        boolean passing =
                failure instanceof BrokenTransfer || (failure instanceof HttpError refusal && refusal.isTransient());
        if (!passing || attempt >= attempts) throw failure;
        long nanos = firstPause.toNanos() << (attempt - 1);
        Pause.REAL.waitNanos(nanos + ThreadLocalRandom.current().nextLong(nanos / 2));
    }

    /** Makes a single attempt, and takes our own failures out of the exceptions that the client wraps them in. */
    public <T> T once(Call<T> call) throws IOException {
        try {
            return call.run();
        } catch (IOException | RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) throw Pause.interrupted();
            for (Throwable cause : causes(e)) {
                if (cause instanceof BrokenTransfer || cause instanceof HttpError) throw (IOException) cause;
                if (cause instanceof AccessDeniedException denied) throw denied;
            }
            IOException translated = translation.apply(e);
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
