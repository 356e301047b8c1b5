package io.binnacle.cloud.s3;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;

/** Builds the SDK's clients. Login, region and defaults are all named, or the SDK would ask the machine for them. */
final class AwsClients {
    private static final String CUSTOMER = "x-amz-server-side-encryption-customer-";
    private static final ProfileFile NO_PROFILES = ProfileFile.aggregator().build();

    static {
        // The mode "auto" asks the machine. Only this property overrules it for the clients of single sign-on too.
        System.setProperty(SdkSystemSetting.AWS_DEFAULTS_MODE.property(), "standard");
    }

    private final BucketAccess access;
    private final Credentials credentials;

    AwsClients(BucketAccess access) {
        this.access = access;
        this.credentials = access.credentials();
    }

    static @Nullable IOException translate(Throwable thrown) {
        if (thrown instanceof AwsServiceException refused) {
            var details = refused.awsErrorDetails();
            return new HttpError(refused.statusCode(), details.errorCode(), details.errorMessage());
        }
        return thrown instanceof SdkException failed ? new IOException(failed.rawMessage(), failed) : null;
    }

    /** Older stores reject the SDK's newer checksums and its chunked bodies. Uploads carry an MD5 instead. */
    S3Client s3() throws IOException {
        // A profile's program runs once; the other logins repeat a request that stalls.
        Duration limit = access.settings().timeout();
        if (credentials.values().keySet().stream().noneMatch(name -> name.endsWith(AwsSettings.PROFILE_TEXT))) {
            limit = limit.plus(Retries.PAUSE_MAX).multipliedBy(Retries.ATTEMPTS);
        }
        var builder = configured(S3Client.builder())
                .credentialsProvider(new AwsLogin(login(""), limit))
                .forcePathStyle(credentials.isOn("s3ForcePathStyle"))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        String own = credentials.get("endpoint", "");
        if (!access.settings().endpointOr(own).isEmpty()) {
            String scheme = credentials.isOn("disableSSL") ? "http://" : "https://";
            builder.endpointOverride(URI.create(access.endpoint(own.contains("://") ? own : scheme + own)));
        } else {
            // The SDK would take an endpoint from the process's variables, even those that this store ignores.
            S3EndpointProvider usual = S3EndpointProvider.defaultProvider();
            builder.endpointProvider(rules -> usual.resolveEndpoint(rules.copy(copy -> copy.endpoint(null))));
        }
        return builder.build();
    }

    /** The headers with the operator's key for encryption by the store (SSE-C), if the credentials have one. */
    AwsRequestOverrideConfiguration customerKey() throws IOException {
        var headers = AwsRequestOverrideConfiguration.builder();
        if (!credentials.has("sseCustomerKey") && !credentials.has("sseCustomerAlgorithm")) return headers.build();
        if (!credentials.get("sseCustomerAlgorithm", "AES256").equals("AES256")) {
            throw credentials.invalid("sseCustomerAlgorithm must be AES256");
        }
        String text = credentials.get("sseCustomerKey");
        Bytes key = text.matches("[A-Za-z0-9+/]{43}=")
                ? Bytes.of(Base64.getDecoder().decode(text))
                : Bytes.utf8(text);
        if (key.length() != 32) throw credentials.invalid("sseCustomerKey must be 32 bytes, raw or in base64");
        return headers.putHeader(CUSTOMER + "algorithm", "AES256")
                .putHeader(CUSTOMER + "key", Base64.getEncoder().encodeToString(key.toByteArray()))
                .putHeader(CUSTOMER + "key-MD5", Body.md5Text(key))
                .build();
    }

    private <B extends AwsClientBuilder<B, ?> & SdkSyncClientBuilder<B, ?>> B configured(B builder) throws IOException {
        var pauses = BackoffStrategy.exponentialDelayHalfJitter(access.firstPause(), Retries.PAUSE_MAX);
        var retries = AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(Retries.ATTEMPTS)
                .backoffStrategy(pauses)
                .throttlingBackoffStrategy(pauses)
                .retryOnException(thrown -> translate(thrown) instanceof HttpError refusal
                        && (refusal.is("IDPCommunicationError") || refusal.is("ConditionalRequestConflict")))
                .build();
        return builder.region(Region.of(credentials.word("region")))
                .httpClient(new AwsTransport(access.transport()))
                .overrideConfiguration(
                        client -> client.defaultProfileFile(NO_PROFILES).retryStrategy(retries));
    }

    /**
     * The SDK's providers, in the order of its default chain. That chain cannot be used: it takes only the variables
     * of the process, which may be another store's, and ends by asking the machine. Its providers of roles also build
     * their own STS clients, which ask the machine for a region and know neither this store's CAs nor its endpoint.
     *
     * @param at what the names of the login's values begin with; see {@link AwsSettings#SOURCE}
     */
    private AwsCredentialsProvider login(String at) throws IOException {
        boolean hasRole = credentials.has(at + "roleARN");
        boolean hasToken = hasRole && credentials.has(at + "tokenPath");
        String role = credentials.get(at + "roleARN", "");
        String session = credentials.get(at + "sessionName", "binnacle");
        if (access.settings().machineLogin()) {
            if (!hasToken) return machine();
        } else if (credentials.has(at + "accessKeyID") && credentials.has(at + "secretAccessKey")) {
            String id = credentials.get(at + "accessKeyID");
            String secret = credentials.get(at + "secretAccessKey");
            return StaticCredentialsProvider.create(
                    credentials.has(at + "sessionToken")
                            ? AwsSessionCredentials.create(id, secret, credentials.get(at + "sessionToken"))
                            : AwsBasicCredentials.create(id, secret));
        }
        if (hasToken) {
            String file = credentials.get(at + "tokenPath");
            return StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                    .stsClient(sts(AnonymousCredentialsProvider.create()))
                    .refreshRequest(() -> AssumeRoleWithWebIdentityRequest.builder()
                            .roleArn(role)
                            .roleSessionName(session)
                            .webIdentityToken(access.identityToken(file))
                            .build())
                    .build();
        }
        if (credentials.has(at + "sourceProfile")) {
            String external = credentials.values().get(at + "externalID");
            return StsAssumeRoleCredentialsProvider.builder()
                    .stsClient(sts(login(at + AwsSettings.SOURCE)))
                    .refreshRequest(request ->
                            request.roleArn(role).roleSessionName(session).externalId(external))
                    .build();
        }
        if (!credentials.has(at + AwsSettings.PROFILE_TEXT)) {
            throw credentials.invalid("either set secretAccessKey and accessKeyID or roleARN and token");
        }
        ProfileFile file = ProfileFile.builder()
                .type(ProfileFile.Type.CONFIGURATION)
                .content(credentials.get(at + AwsSettings.PROFILE_TEXT))
                .build();
        return ProfileCredentialsProvider.builder()
                .profileFile(file)
                .profileName("default")
                .build();
    }

    private AwsCredentialsProvider machine() throws IOException {
        var environment = access.settings().environment();
        if (environment.variables().keySet().stream().anyMatch(name -> name.startsWith("AWS_CONTAINER_CREDENTIALS_"))) {
            return ContainerCredentialsProvider.builder().build();
        }
        var instance = InstanceProfileCredentialsProvider.builder().profileFile(NO_PROFILES);
        String variable = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
        String url = environment.variable(variable);
        if (!url.isEmpty()) instance.endpoint(Urls.endpoint(variable, url));
        return instance.build();
    }

    private StsClient sts(AwsCredentialsProvider login) throws IOException {
        var builder = configured(StsClient.builder()).credentialsProvider(login);
        if (credentials.has("stsEndpoint")) {
            builder.endpointOverride(URI.create(Urls.endpoint("the endpoint of STS", credentials.get("stsEndpoint"))));
        }
        return builder.build();
    }
}
