package io.binnacle.cloud.azure;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Login;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * Adds the token of a workload identity, a service principal or the machine to each request. Each takes a single
 * request, for which {@code azure-identity} would bring MSAL and native code. Thread-safe.
 */
final class AzureLogin extends HttpPipelineSyncPolicy {
    private static final String RESOURCE = Urls.encode("https://storage.azure.com/");
    private static final String ASSERTION = Urls.encode("urn:ietf:params:oauth:client-assertion-type:jwt-bearer");

    private final Login<String> login;

    AzureLogin(BucketAccess access) throws IOException {
        login = new Login<>(access.clock(), access.settings().machineLogin() ? machine(access) : workload(access));
    }

    private static Retries.Call<Login.Grant<String>> machine(BucketAccess access) throws IOException {
        String variable = "AZURE_POD_IDENTITY_AUTHORITY_HOST";
        String host = access.settings().environment().variable(variable);
        String client = access.credentials().get("clientID", "");
        String url = Urls.endpoint(variable, host.isEmpty() ? "http://169.254.169.254" : host)
                + "/metadata/identity/oauth2/token?api-version=2018-02-01&resource=" + RESOURCE
                + (client.isEmpty() ? "" : "&client_id=" + Urls.encode(client));
        return () -> access.machineToken(url, Map.of("Metadata", "true"));
    }

    private static Retries.Call<Login.Grant<String>> workload(BucketAccess access) throws IOException {
        Credentials credentials = access.credentials();
        if (!credentials.has("tokenPath") && !credentials.has("clientSecret")) {
            throw credentials.invalid("set storageKey, sasToken, or clientID and tenantID with token or clientSecret");
        }
        String url =
                Urls.endpoint("AZURE_AUTHORITY_HOST", credentials.get("authority", "https://login.microsoftonline.com"))
                        + "/" + credentials.word("tenantID") + "/oauth2/v2.0/token";
        String form = "grant_type=client_credentials&scope=" + RESOURCE + ".default" + "&client_id="
                + Urls.encode(credentials.get("clientID"));
        return () -> {
            String proof = credentials.has("tokenPath")
                    ? "&client_assertion_type=" + ASSERTION + "&client_assertion=" + Urls.encode(access.identityToken())
                    : "&client_secret=" + Urls.encode(credentials.get("clientSecret"));
            return access.oauthToken(url, form + proof);
        };
    }

    @Override
    protected void beforeSendingRequest(HttpPipelineCallContext call) {
        try {
            call.getHttpRequest().setHeader(HttpHeaderName.AUTHORIZATION, "Bearer " + login.token());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
