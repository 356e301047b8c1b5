package io.binnacle.cloud.s3;

import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Environment;
import io.binnacle.cloud.bucket.Login;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;

/** Builds the SDK's clients. Login, region and defaults are all named, or the SDK would ask the machine for them. */
final class AwsClients {
    private static final ProfileFile NO_PROFILES = ProfileFile.aggregator().build();

    private final BucketAccess access;
    private final Credentials credentials;
    private final Environment environment;

    AwsClients(BucketAccess access) {
        this.access = access;
        this.credentials = access.credentials();
        this.environment = access.settings().environment();
    }

    Retries retries() {
        return new Retries(access.pause(), AwsClients::translate);
    }

    private static @Nullable IOException translate(Exception thrown) {
        if (thrown instanceof AwsServiceException refused) {
            AwsErrorDetails details = refused.awsErrorDetails();
            return new HttpError(refused.statusCode(), details.errorCode(), details.errorMessage());
        }
        return thrown instanceof SdkException failed ? new IOException(failed.rawMessage(), failed) : null;
    }

    /** Older stores reject the SDK's newer checksums and its chunked bodies. Uploads carry an MD5 instead. */
    S3Client s3() throws IOException {
        S3ClientBuilder builder = configured(S3Client.builder())
                .httpClient(new AwsTransport(access.transport()))
                .credentialsProvider(login())
                .forcePathStyle(credentials.isOn("s3ForcePathStyle"))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        String own = credentials.get("endpoint", "");
        if (!own.isEmpty() || !access.settings().endpoint().isEmpty()) {
            String scheme = credentials.isOn("disableSSL") ? "http://" : "https://";
            builder.endpointOverride(URI.create(access.endpoint(own.contains("://") ? own : scheme + own)));
        } else {
            // The SDK would take an endpoint from the process's variables, even those that this store ignores.
            S3EndpointProvider usual = S3EndpointProvider.defaultProvider();
            builder.endpointProvider(rules -> usual.resolveEndpoint(rules.copy(copy -> copy.endpoint(null))));
        }
        return builder.build();
    }

    private <B extends AwsClientBuilder<B, ?>> B configured(B builder) throws IOException {
        return builder.region(Region.of(credentials.word("region")))
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(
                        client -> client.defaultProfileFile(NO_PROFILES).retryStrategy(AwsRetryStrategy.doNotRetry()));
    }

    private AwsCredentialsProvider login() throws IOException {
        if (access.settings().machineLogin()) return machine();
        if (credentials.has("accessKeyID") && credentials.has("secretAccessKey")) {
            String id = credentials.get("accessKeyID");
            String secret = credentials.get("secretAccessKey");
            return StaticCredentialsProvider.create(
                    credentials.has("sessionToken")
                            ? AwsSessionCredentials.create(id, secret, credentials.get("sessionToken"))
                            : AwsBasicCredentials.create(id, secret));
        }
        if (credentials.has("roleARN") && credentials.has("tokenPath")) return webIdentity();
        throw credentials.invalid("either set secretAccessKey and accessKeyID or roleARN and token");
    }

    private AwsCredentialsProvider machine() throws IOException {
        if (environment.variables().keySet().stream().anyMatch(name -> name.startsWith("AWS_CONTAINER_CREDENTIALS_"))) {
            return ContainerCredentialsProvider.builder().build();
        }
        var instance = InstanceProfileCredentialsProvider.builder().profileFile(NO_PROFILES);
        String variable = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
        String url = environment.variable(variable);
        if (!url.isEmpty()) instance.endpoint(Urls.endpoint(variable, url));
        return instance.build();
    }

    private AwsCredentialsProvider webIdentity() throws IOException {
        StsClientBuilder builder = configured(StsClient.builder())
                .httpClient(new AwsTransport(access.transport()))
                .credentialsProvider(AnonymousCredentialsProvider.create());
        if (credentials.has("stsEndpoint")) {
            builder.endpointOverride(URI.create(Urls.endpoint("the endpoint of STS", credentials.get("stsEndpoint"))));
        }
        StsClient sts = builder.build();
        var login = new Login<>(access.clock(), () -> retries().once(() -> assumeRole(sts)));
        return () -> {
            try {
                return login.token();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    private Login.Grant<AwsCredentials> assumeRole(StsClient sts) throws IOException {
        String role = credentials.get("roleARN");
        String token = access.identityToken();
        var granted = sts.assumeRoleWithWebIdentity(request -> request.roleArn(role)
                        .roleSessionName(credentials.get("sessionName", "binnacle"))
                        .webIdentityToken(token))
                .credentials();
        if (granted == null) throw new IOException("the response of STS holds no credentials");
        return new Login.Grant<>(
                AwsSessionCredentials.create(granted.accessKeyId(), granted.secretAccessKey(), granted.sessionToken()),
                granted.expiration());
    }
}
