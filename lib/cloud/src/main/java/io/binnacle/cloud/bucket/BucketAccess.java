package io.binnacle.cloud.bucket;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.Json;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Transport;
import io.binnacle.cloud.http.Urls;
import io.binnacle.objects.Pause;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;

/**
 * What a bucket is built from.
 *
 * @param settings where it is
 * @param credentials as last read
 * @param transport sends all its requests
 * @param pause waits between attempts
 * @param clock tells when a login runs out
 */
public record BucketAccess(
        CloudSettings settings, Credentials credentials, Transport transport, Pause pause, InstantSource clock) {

    /** The endpoint that the operator chose, or else this one. */
    public String endpoint(String usual) throws IOException {
        return Urls.endpoint("the store's endpoint", settings.endpoint().isEmpty() ? usual : settings.endpoint());
    }

    /** The current token of a workload identity. */
    public String identityToken() throws IOException {
        return settings.environment().text(credentials.get("tokenPath"));
    }

    /** Asks the cloud's metadata service for an OAuth token. */
    public Login.Grant<String> machineToken(String url, Map<String, String> headers) throws IOException {
        Check.that(settings.machineLogin(), "only the machine login asks the metadata service");
        try (Transport direct = transport.withoutProxies()) {
            return oauthToken(direct.send("GET", url, headers, Body.NONE));
        }
    }

    /** Posts a form to an OAuth token endpoint. */
    public Login.Grant<String> oauthToken(String url, String form) throws IOException {
        Map<String, String> headers = Map.of("Content-Type", "application/x-www-form-urlencoded");
        return oauthToken(transport.send("POST", url, headers, Body.of(Bytes.utf8(form))));
    }

    private Login.Grant<String> oauthToken(Response response) throws IOException {
        Json grant = response.json();
        String token = grant.get("access_token").text();
        String seconds = grant.get("expires_in").text();
        if (token.isEmpty() || !seconds.matches("\\d{1,9}")) {
            throw new IOException("the login's response lacks access_token or expires_in");
        }
        return new Login.Grant<>(token, clock.instant().plusSeconds(Long.parseLong(seconds)));
    }
}
