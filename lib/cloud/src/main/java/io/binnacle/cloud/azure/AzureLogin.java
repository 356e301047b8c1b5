package io.binnacle.cloud.azure;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;
import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Access;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Login;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * Adds the token of a workload identity, or of the machine, to each request. Either takes a single request, for which
 * {@code azure-identity} would bring MSAL and native code. Thread-safe.
 */
final class AzureLogin extends HttpPipelineSyncPolicy {
    private static final String RESOURCE = Urls.encode("https://storage.azure.com/");

    private final Login<String> login;

    AzureLogin(Access access) throws IOException {
        login = new Login<>(access.clock(), access.settings().machineLogin() ? machine(access) : workload(access));
    }

    private static Retries.Call<Login.Grant<String>> machine(Access access) throws IOException {
        String variable = "AZURE_POD_IDENTITY_AUTHORITY_HOST";
        String host = access.settings().environment().variable(variable);
        String client = access.credentials().get("clientID", "");
        String url = Urls.endpoint(variable, host.isEmpty() ? "http://169.254.169.254" : host)
                + "/metadata/identity/oauth2/token?api-version=2018-02-01&resource=" + RESOURCE
                + (client.isEmpty() ? "" : "&client_id=" + Urls.encode(client));
        return () -> access.machineToken(url, Map.of("Metadata", "true"));
    }

    private static Retries.Call<Login.Grant<String>> workload(Access access) throws IOException {
        Credentials credentials = access.credentials();
        if (!credentials.has("tokenPath")) throw credentials.invalid("set storageKey, or clientID, tenantID and token");
        String url =
                Urls.endpoint("AZURE_AUTHORITY_HOST", credentials.get("authority", "https://login.microsoftonline.com"))
                        + "/" + credentials.word("tenantID") + "/oauth2/v2.0/token";
        String form = "grant_type=client_credentials&scope=" + RESOURCE + ".default"
                + "&client_id=" + Urls.encode(credentials.get("clientID"))
                + "&client_assertion_type=" + Urls.encode("urn:ietf:params:oauth:client-assertion-type:jwt-bearer");
        Map<String, String> headers = Map.of("Content-Type", "application/x-www-form-urlencoded");
        return () -> {
            Body body = Body.of(Bytes.utf8(form + "&client_assertion=" + Urls.encode(access.identityToken())));
            return access.oauthToken(access.transport().send("POST", url, headers, body));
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
