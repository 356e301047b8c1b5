package io.binnacle.cloud.s3;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A bucket of S3, or of a store that speaks its protocol. Thread-safe. */
public final class S3Bucket implements Bucket {

    /** The header that asks a store to create an object only if it is absent. */
    public enum Condition {
        /** Amazon's, which most others have adopted. */
        IF_NONE_MATCH("If-None-Match", "*"),
        /** Alibaba's. */
        FORBID_OVERWRITE("x-oss-forbid-overwrite", "true");

        private final String header;
        private final String value;

        Condition(String header, String value) {
            this.header = header;
            this.value = value;
        }
    }

    private final String bucket;
    private final S3Client client;
    private final Retries retries;
    private final Versions versions;
    private final CustomerKey customerKey;
    private final Condition condition;
    private final Consumer<String> warnings;
    private final InstantSource clock;
    private final AtomicBoolean conditional = new AtomicBoolean(true);

    /** Checks the credentials' form. Sends no request. */
    public S3Bucket(BucketAccess access, Condition condition) throws IOException {
        var clients = new AwsClients(access);
        this.bucket = access.settings().container();
        this.customerKey = new CustomerKey(access.credentials());
        this.retries = clients.retries();
        this.client = retries.once(clients::s3);
        this.versions = new Versions(client, retries, access.settings());
        this.clock = access.clock();
        this.condition = condition;
        this.warnings = access.settings().environment().warnings();
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        String md5 = Body.md5Text(content);
        return createIfAbsent(
                key,
                headers -> client.putObject(
                                request -> request.bucket(bucket)
                                        .key(key)
                                        .contentMD5(md5)
                                        .overrideConfiguration(headers),
                                body(content))
                        .versionId());
    }

    private static RequestBody body(Bytes bytes) {
        return RequestBody.fromContentProvider(
                Body.of(bytes).source()::get, bytes.length(), "application/octet-stream");
    }

    /**
     * Looks first, because some stores ignore the condition, and a delete marker satisfies it.
     *
     * @param creation returns the new object's version id, if it has one
     */
    private boolean createIfAbsent(String key, Function<AwsRequestOverrideConfiguration, String> creation)
            throws IOException {
        if (exists(key)) return false;
        var headers = AwsRequestOverrideConfiguration.builder();
        customerKey.addTo(headers);
        AwsRequestOverrideConfiguration plain = headers.build();
        if (conditional.get()) {
            try {
                versions.created(retries.run(() -> creation.apply(
                        headers.putHeader(condition.header, condition.value).build())));
                return true;
            } catch (HttpError e) {
                if (e.is(412) || e.is("FileAlreadyExists")) return false;
                if (e.is("NoSuchUpload") && exists(key)) {
                    return false; // an attempt succeeded, but its response was lost
                }
                if (!isUnsupported(e)) throw e;
            }
        }
        versions.created(retries.run(() -> creation.apply(plain)));
        if (conditional.getAndSet(false)) {
            warnings.accept("the store of bucket " + bucket + " rejects " + condition.header
                    + ", so two writers at once can overwrite each other");
        }
        return true;
    }

    static boolean isUnsupported(HttpError refusal) {
        return refusal.is(501) || refusal.is("NotImplemented");
    }

    /** The SDK reads any XML document as an empty listing. */
    static IOException notAListing() {
        return new IOException("the response is not an S3 listing; check the endpoint and s3ForcePathStyle");
    }

    private boolean exists(String key) throws IOException {
        if (versions.areEnabled()) return versions.oldest(key).isPresent();
        boolean hidden = versions.areHidden();
        try {
            return retries.run(() -> isFound(key, hidden));
        } catch (HttpError e) {
            if (e.is(403)) return isListed(key);
            throw e;
        }
    }

    private boolean isFound(String key, boolean versionsHidden) throws IOException {
        try {
            head(key, null);
            return true;
        } catch (S3Exception e) {
            if (e.statusCode() != 404) throw e;
            Optional<String> marker = e.awsErrorDetails().sdkHttpResponse().firstMatchingHeader("x-amz-delete-marker");
            if (!versionsHidden || !marker.orElse("").equals("true")) return false;
        }
        throw new IOException("a deleted version of it remains, which a restore would read in its place: allow"
                + " s3:GetBucketVersioning and s3:ListBucketVersions, or use a new prefix");
    }

    private HeadObjectResponse head(String key, @Nullable String version) {
        return client.headObject(request ->
                request.bucket(bucket).key(key).versionId(version).overrideConfiguration(customerKey::addTo));
    }

    /** Under a policy that is limited to a prefix, some stores deny a request for an absent key. A listing tells. */
    private boolean isListed(String key) throws IOException {
        return list(key, null).stream().anyMatch(object -> object.name().equals(key));
    }

    @Override
    public Upload begin(String key) throws IOException {
        var started = retries.run(() -> client.createMultipartUpload(
                request -> request.bucket(bucket).key(key).overrideConfiguration(customerKey::addTo)));
        return new Multipart(key, started.uploadId());
    }

    private final class Multipart implements Upload {
        private final String key;
        private final String id;
        private final List<CompletedPart> parts = new ArrayList<>();

        Multipart(String key, String id) {
            this.key = key;
            this.id = id;
        }

        @Override
        public void add(Bytes part) throws IOException {
            int number = parts.size() + 1;
            String md5 = Body.md5Text(part);
            var stored = retries.run(() -> client.uploadPart(
                    request -> request.bucket(bucket)
                            .key(key)
                            .uploadId(id)
                            .partNumber(number)
                            .contentMD5(md5)
                            .overrideConfiguration(customerKey::addTo),
                    body(part)));
            parts.add(CompletedPart.builder()
                    .partNumber(number)
                    .eTag(stored.eTag())
                    .build());
        }

        @Override
        public boolean complete(Bytes last) throws IOException {
            add(last);
            return createIfAbsent(
                    key,
                    headers -> client.completeMultipartUpload(request -> request.bucket(bucket)
                                    .key(key)
                                    .uploadId(id)
                                    .multipartUpload(upload -> upload.parts(parts))
                                    .overrideConfiguration(headers))
                            .versionId());
        }

        @Override
        public void abort() throws IOException {
            retries.unless(
                    refusal -> refusal.is(404),
                    () -> client.abortMultipartUpload(
                            request -> request.bucket(bucket).key(key).uploadId(id)));
        }
    }

    @Override
    public Optional<Download> get(String key, @Nullable String range) throws IOException {
        String version = versions.areEnabled() ? versions.oldest(key).orElse(null) : null;
        try {
            return download(key, version, range);
        } catch (HttpError e) {
            if (e.is("AccessDenied") && !isListed(key)) return Optional.empty();
            throw e;
        }
    }

    private Optional<Download> download(String key, @Nullable String version, @Nullable String range)
            throws IOException {
        return retries.unless(S3Bucket::isMissing, () -> {
            var in = client.getObject(request -> request.bucket(bucket)
                    .key(key)
                    .versionId(version)
                    .range(range)
                    .overrideConfiguration(customerKey::addTo));
            return new Download(in, String.valueOf(in.response().eTag()));
        });
    }

    private static boolean isMissing(HttpError refusal) {
        return refusal.is("NoSuchKey") || refusal.is("NoSuchVersion");
    }

    @Override
    public List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        if (versions.areEnabled()) return versions.list(prefix, after);
        List<StoredObject> found = new ArrayList<>();
        Pages.<String>readAll(token -> {
            ListObjectsV2Response page = retries.run(() -> client.listObjectsV2(request ->
                    request.bucket(bucket).prefix(prefix).startAfter(after).continuationToken(token)));
            if (page.isTruncated() == null) throw notAListing();
            for (S3Object object : page.contents()) {
                found.add(new StoredObject(object.key(), object.size(), object.lastModified()));
            }
            if (!page.isTruncated()) return null;
            String next = page.nextContinuationToken();
            if (next == null || next.isEmpty()) {
                throw new IOException("the store cuts its listing short without a token for the rest");
            }
            return next;
        });
        return found;
    }

    @Override
    public boolean delete(String key) throws IOException {
        if (!versions.areEnabled()) return deleteVersion(key, null);
        for (String version : versions.toDelete(key)) {
            if (!deleteVersion(key, version)) return false;
        }
        return true;
    }

    private boolean deleteVersion(String key, @Nullable String version) throws IOException {
        try {
            retries.unless(
                    S3Bucket::isMissing,
                    () -> client.deleteObject(
                            request -> request.bucket(bucket).key(key).versionId(version)));
            return true;
        } catch (HttpError e) {
            if (e.is("FileImmutable") || e.says("object lock") || e.says("worm protected")) return false;
            if (version != null && !e.isTransient() && isLocked(key, version)) return false;
            throw e;
        }
    }

    /** Stores refuse in words of their own, but all show a lock on the object, if the credentials may see it. */
    private boolean isLocked(String key, String version) throws IOException {
        return retries.unless(refusal -> !refusal.isTransient(), () -> head(key, version))
                .filter(object -> object.objectLockLegalHoldStatus() == ObjectLockLegalHoldStatus.ON
                        || (object.objectLockRetainUntilDate() != null
                                && object.objectLockRetainUntilDate().isAfter(clock.instant())))
                .isPresent();
    }
}
