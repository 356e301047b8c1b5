package io.binnacle.cloud.bucket;

import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** A token that is fetched when first needed, and again after half of its life. Thread-safe. */
public final class Login<T> {

    /**
     * The result of logging in.
     *
     * @param token a secret
     * @param expires when it stops working
     */
    public record Grant<T>(T token, Instant expires) {}

    private final InstantSource clock;
    private final Retries.Call<Grant<T>> request;
    private @Nullable T token;
    private Instant renewal = Instant.MIN;

    /** The request makes one attempt; it is repeated along with the request that needs the token. */
    public Login(InstantSource clock, Retries.Call<Grant<T>> request) {
        this.clock = clock;
        this.request = request;
    }

    /** A valid token. A refused login is never mistaken for the store's own response. */
    public synchronized T token() throws IOException {
        Instant now = clock.instant();
        if (token != null && now.isBefore(renewal)) return token;
        try {
            Grant<T> grant = request.run();
            token = grant.token();
            renewal = now.plus(Duration.between(now, grant.expires()).dividedBy(2));
            return grant.token();
        } catch (HttpError e) {
            if (e.isTransient()) throw e;
            throw new AccessDeniedException(null, null, "the login was refused: " + e.getMessage());
        }
    }

    /** Drops a token that the store no longer accepts. */
    public synchronized void forget() {
        token = null;
    }
}
