package io.binnacle.cloud.gcs;

import com.google.api.client.http.HttpRequestInitializer;
import com.google.api.services.storage.StorageScopes;
import com.google.auth.Retryable;
import com.google.auth.http.HttpCredentialsAdapter;
import com.google.auth.oauth2.ComputeEngineCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import java.io.IOException;
import java.util.List;

/**
 * Adds a token from Google's library to each request. The library renews it, also when the store rejects it, but
 * repeats only the login of a service account. Its default chain cannot be used: it reads the variables of the process,
 * which may be another store's, and ends by asking the machine.
 */
final class GoogleLogin {
    private GoogleLogin() {}

    static HttpRequestInitializer of(BucketAccess access) throws IOException {
        if (access.credentials().has("accessToken")) {
            String header = "Bearer " + access.credentials().get("accessToken");
            return request -> request.getHeaders().setAuthorization(header);
        }
        var adapter = new HttpCredentialsAdapter(account(access));
        var retries = new Retries(access.firstPause());
        return request -> retries.run(() -> {
            try {
                adapter.initialize(request);
                return request;
            } catch (IOException e) {
                IOException failure = HttpError.ofLogin(String.valueOf(e.getMessage()));
                boolean passing = Retries.causes(e).stream()
                        .anyMatch(cause -> cause instanceof BrokenTransfer
                                || (cause instanceof Retryable retryable && retryable.isRetryable()));
                throw passing ? new BrokenTransfer(String.valueOf(failure.getMessage())) : failure;
            }
        });
    }

    private static GoogleCredentials account(BucketAccess access) throws IOException {
        Credentials credentials = access.credentials();
        var transport = new GoogleTransport(access.loginTransport(), false);
        boolean machine = access.settings().machineLogin();
        if (machine && !credentials.has("document")) {
            return ComputeEngineCredentials.newBuilder()
                    .setHttpTransportFactory(() -> transport)
                    .build();
        }
        Bytes document = Bytes.utf8(credentials.get("document"));
        Json json = Json.parse(document);
        for (Json account : List.of(json, json.get("source_credentials"))) {
            var source = account.get("credential_source").fields();
            if (!machine && (source.containsKey("url") || source.containsKey("environment_id"))) {
                throw credentials.invalid("credential_source asks a metadata address; give --store-login machine");
            }
        }
        try {
            GoogleCredentials account = GoogleCredentials.fromStream(Body.stream(document), () -> transport);
            return account.createScopedRequired() ? account.createScoped(StorageScopes.DEVSTORAGE_READ_WRITE) : account;
        } catch (IOException | RuntimeException e) {
            // The library reports a missing field by any kind of exception, whose message may quote the key.
            throw credentials.invalid("its type is unknown, or a field is missing or damaged");
        }
    }
}
