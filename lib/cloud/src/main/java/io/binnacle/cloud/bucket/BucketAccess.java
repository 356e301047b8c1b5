package io.binnacle.cloud.bucket;

import io.binnacle.cloud.http.Transport;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;

/**
 * What a bucket is built from.
 *
 * @param settings where it is
 * @param credentials as last read
 * @param transport sends all its requests
 * @param firstPause the wait after a first failed attempt
 * @param clock tells the age of an upload, and whether a lock has ended
 */
public record BucketAccess(
        CloudSettings settings,
        Credentials credentials,
        Transport transport,
        Duration firstPause,
        InstantSource clock) {

    /** The endpoint that the operator chose, or else this one. */
    public String endpoint(String usual) throws IOException {
        return Urls.endpoint("the store's endpoint", settings.endpoint().isEmpty() ? usual : settings.endpoint());
    }

    /** The current token of a workload identity, for a library that takes no checked exception. */
    public String identityToken(String file) {
        try {
            return settings.environment().text(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The transport for logins. Metadata services speak plain HTTP, and their addresses mean nothing to a proxy. */
    public Transport loginTransport() throws IOException {
        return settings.machineLogin() ? transport.withoutPlainProxy() : transport;
    }
}
