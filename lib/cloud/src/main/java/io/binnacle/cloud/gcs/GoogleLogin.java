package io.binnacle.cloud.gcs;

import com.google.api.services.storage.StorageScopes;
import com.google.auth.http.HttpTransportFactory;
import com.google.auth.oauth2.AccessToken;
import com.google.auth.oauth2.ExternalAccountCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.Json;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Login;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gets OAuth tokens for a service account, a workload identity, a person or the machine. */
final class GoogleLogin {
    private GoogleLogin() {}

    static Login<String> of(BucketAccess access) throws IOException {
        if (access.settings().machineLogin()) {
            String host = access.settings().environment().variable("GCE_METADATA_HOST");
            String url = "http://" + (host.isEmpty() ? "metadata.google.internal" : host)
                    + "/computeMetadata/v1/instance/service-accounts/default/token";
            return new Login<>(access.clock(), () -> access.machineToken(url, Map.of("Metadata-Flavor", "Google")));
        }
        Credentials credentials = access.credentials();
        if (credentials.has("accessToken")) {
            var grant = new Login.Grant<>(credentials.get("accessToken"), Instant.EPOCH);
            return new Login<>(access.clock(), () -> grant);
        }
        if (credentials.get("type").equals("authorized_user")) return user(access, credentials);
        GoogleCredentials account = account(credentials, () -> new GoogleTransport(access.transport()));
        return new Login<>(access.clock(), () -> {
            AccessToken token = new Retries(access.pause()).once(account::refreshAccessToken);
            return new Login.Grant<>(
                    token.getTokenValue(),
                    Check.present(token.getExpirationTime()).toInstant());
        });
    }

    /** The login that gcloud stores for a person. */
    private static Login<String> user(BucketAccess access, Credentials credentials) throws IOException {
        String url = Urls.endpoint("token_uri", credentials.get("token_uri", "https://oauth2.googleapis.com/token"));
        StringBuilder form = new StringBuilder("grant_type=refresh_token");
        for (String field : List.of("client_id", "client_secret", "refresh_token")) {
            form.append('&').append(field).append('=').append(Urls.encode(credentials.get(field)));
        }
        return new Login<>(access.clock(), () -> access.oauthToken(url, form.toString()));
    }

    private static GoogleCredentials account(Credentials credentials, HttpTransportFactory transport)
            throws IOException {
        Bytes document = Bytes.utf8(credentials.get("document"));
        String type = credentials.get("type");
        boolean external = type.equals("external_account");
        if (!external && !type.equals("service_account")) {
            throw credentials.invalid("type must be service_account, external_account or authorized_user");
        }
        // The other sources ask a metadata address or run a program.
        Set<String> source =
                Json.parse(document).get("credential_source").fields().keySet();
        if (external && !Set.of("file", "format").containsAll(source)) {
            throw credentials.invalid("credential_source must name a file");
        }
        try (InputStream in = Body.of(document).source().get()) {
            if (external) return ExternalAccountCredentials.fromStream(in, transport);
            return ServiceAccountCredentials.fromStream(in, transport)
                    .createWithCustomRetryStrategy(false)
                    .createScoped(StorageScopes.DEVSTORAGE_READ_WRITE);
        } catch (IOException | RuntimeException e) {
            // The library reports a missing field by any kind of exception, whose message may quote the key.
            throw credentials.invalid("a field of this " + type + " is missing or damaged");
        }
    }
}
