package io.binnacle.cloud.s3;

import io.binnacle.base.text.GoDuration;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.objects.Pause;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/**
 * Limits the wait for a login, and keeps its failures apart from those of the store. The SDK would wait for ever for a
 * profile's program, and gives no way to end it, so no second login is started while one runs. Thread-safe.
 */
final class AwsLogin implements AwsCredentialsProvider {
    private final AwsCredentialsProvider provider;
    private final Duration limit;
    private @Nullable CompletableFuture<AwsCredentials> attempt;

    AwsLogin(AwsCredentialsProvider provider, Duration limit) {
        this.provider = provider;
        this.limit = limit;
    }

    private synchronized CompletableFuture<AwsCredentials> attempt() {
        if (attempt == null || attempt.isDone()) {
            attempt = CompletableFuture.supplyAsync(provider::resolveCredentials, Thread::startVirtualThread);
        }
        return attempt;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return attempt().get(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new UncheckedIOException(HttpError.ofLogin(
                    "its program or service has not ended after " + GoDuration.format(limit.toNanos())));
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof RuntimeException failed)) throw new IllegalStateException(e);
            // A deeper cause may quote what a program has printed.
            Exception told = failed.getCause() instanceof IllegalStateException cause ? cause : failed;
            String reason =
                    Objects.requireNonNullElse(AwsClients.translate(told), told).getMessage();
            throw new UncheckedIOException(HttpError.ofLogin(String.valueOf(reason)));
        } catch (InterruptedException e) {
            throw new UncheckedIOException(Pause.interrupted());
        }
    }

    @Override
    public CompletableFuture<Void> invalidate(AwsCredentialsIdentity rejected) {
        return provider.invalidate(rejected);
    }
}
