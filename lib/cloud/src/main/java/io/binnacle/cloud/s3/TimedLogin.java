package io.binnacle.cloud.s3;

import io.binnacle.base.text.GoDuration;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/**
 * Limits the wait for a profile's login. The SDK would wait for ever for a program, and gives no way to end it, so no
 * second one is started while it runs. Thread-safe.
 */
final class TimedLogin implements AwsCredentialsProvider {
    private final AwsCredentialsProvider provider;
    private final Duration timeout;
    private @Nullable CompletableFuture<AwsCredentials> attempt;

    TimedLogin(AwsCredentialsProvider provider, Duration timeout) {
        this.provider = provider;
        this.timeout = timeout;
    }

    private synchronized CompletableFuture<AwsCredentials> attempt() {
        if (attempt == null || attempt.isDone()) {
            attempt = CompletableFuture.supplyAsync(
                    provider::resolveCredentials, Thread.ofPlatform().daemon().name("login")::start);
        }
        return attempt;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return attempt().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the profile's credential_process or single sign-on has not ended after "
                    + GoDuration.format(timeout.toNanos()));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failed ? failed : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public CompletableFuture<Void> invalidate(AwsCredentialsIdentity rejected) {
        return provider.invalidate(rejected);
    }
}
