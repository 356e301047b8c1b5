package io.binnacle.cloud.azure;

import com.azure.core.credential.TokenCredential;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpPipelineNextPolicy;
import com.azure.core.http.HttpPipelineNextSyncPolicy;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.policy.BearerTokenAuthenticationPolicy;
import com.azure.core.http.policy.HttpPipelinePolicy;
import com.azure.core.util.ConfigurationBuilder;
import com.azure.core.util.ConfigurationSource;
import com.azure.identity.AadCredentialBuilderBase;
import com.azure.identity.AzureAuthorityHosts;
import com.azure.identity.AzureCliCredentialBuilder;
import com.azure.identity.ClientAssertionCredentialBuilder;
import com.azure.identity.ClientSecretCredentialBuilder;
import com.azure.identity.ManagedIdentityCredentialBuilder;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Transport;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Adds a token from {@code azure-identity} to each request. The library's default chain cannot be used. Without the
 * flag it would ask the machine, and with it, it gives the machine one probe of a second and no retry. Thread-safe.
 */
final class AzureLogin implements HttpPipelinePolicy {
    private final Supplier<TokenCredential> identity;
    private final String hint;
    private volatile HttpPipelinePolicy bearer;

    AzureLogin(BucketAccess access) throws IOException {
        identity = identity(access);
        hint = access.credentials().has("session") ? "there is no key, signature or identity, so az was asked: " : "";
        bearer = newBearer();
    }

    private static Supplier<TokenCredential> identity(BucketAccess access) throws IOException {
        Credentials credentials = access.credentials();
        if (credentials.has("tokenPath")) {
            String file = credentials.get("tokenPath");
            return entra(new ClientAssertionCredentialBuilder(), access)
                    .clientAssertion(() -> access.identityToken(file))::build;
        }
        if (access.settings().machineLogin()) {
            ConfigurationSource none = unused -> Map.of();
            return new ManagedIdentityCredentialBuilder()
                    .httpClient(new AzureTransport(access.loginTransport()))
                    .configuration(new ConfigurationBuilder(none, none, none).build())
                    .clientId(credentials.values().get("clientID"))::build;
        }
        if (credentials.has("clientSecret")) {
            return entra(new ClientSecretCredentialBuilder(), access).clientSecret(credentials.get("clientSecret"))
                    ::build;
        }
        if (credentials.has("session")) return new AzureCliCredentialBuilder()::build;
        throw credentials.invalid("set storageKey, sasToken, or clientID and tenantID with token or clientSecret");
    }

    /** Discovery would ask the public cloud about an authority that the operator has named. */
    private static <B extends AadCredentialBuilderBase<B>> B entra(B builder, BucketAccess access) throws IOException {
        Credentials credentials = access.credentials();
        String authority = Urls.endpoint(
                "AZURE_AUTHORITY_HOST", credentials.get("authority", AzureAuthorityHosts.AZURE_PUBLIC_CLOUD));
        if (!authority.startsWith("https:")) throw new IOException("AZURE_AUTHORITY_HOST must be an https URL");
        if (credentials.word("tenantID").contains("_")) throw credentials.invalid("tenantID is malformed");
        return builder.httpClient(new AzureTransport(access.transport()))
                .authorityHost(authority)
                .disableInstanceDiscovery()
                .tenantId(credentials.get("tenantID"))
                .clientId(credentials.get("clientID"));
    }

    private HttpPipelinePolicy newBearer() {
        TokenCredential credential = identity.get();
        return new BearerTokenAuthenticationPolicy(
                request -> credential
                        .getToken(request)
                        .onErrorMap(
                                failed -> new UncheckedIOException(HttpError.ofLogin(hint + Transport.reason(failed)))),
                "https://storage.azure.com/.default");
    }

    /** The library goes by this machine's clock, and so may keep a token that the store rejects. */
    @Override
    public HttpResponse processSync(HttpPipelineCallContext call, HttpPipelineNextSyncPolicy next) {
        HttpResponse response = bearer.processSync(call, next.clone());
        if (response.getStatusCode() != 401) return response;
        bearer = newBearer();
        return bearer.processSync(call, next);
    }

    @Override
    public Mono<HttpResponse> process(HttpPipelineCallContext call, HttpPipelineNextPolicy next) {
        return bearer.process(call, next);
    }
}
