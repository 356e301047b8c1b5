package io.binnacle.cloud.s3;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Claims;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.s3.Versions.Mode;
import io.binnacle.objects.ObjectNames;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A bucket of S3, or of a store that speaks its protocol. Thread-safe. */
public final class S3Bucket implements Bucket, Claims.Store {
    private final String bucket;
    private final S3Client client;
    private final Retries retries;
    private final Versions versions;
    /** The headers of every request that reads or writes an object's content. */
    private final AwsRequestOverrideConfiguration customerKey;

    private final AwsRequestOverrideConfiguration condition;
    private final InstantSource clock;
    private final Claims claims;
    private final String probeKey;
    private volatile @Nullable Support support;

    /** What a store does with the condition. */
    private enum Support {
        OBEYS,
        IGNORES,
        REJECTS
    }

    /** Takes the header that asks the store to create an object only if it is absent. Sends no request. */
    public S3Bucket(BucketAccess access, String header, String value) throws IOException {
        var clients = new AwsClients(access);
        this.bucket = access.settings().container();
        this.customerKey = clients.customerKey();
        this.retries = Retries.leftToClient(AwsClients::translate);
        this.client = retries.once(clients::s3);
        this.versions = new Versions(client, retries, access.settings());
        this.clock = access.clock();
        this.condition = customerKey.toBuilder().putHeader(header, value).build();
        this.claims = new Claims(this, access.settings());
        this.probeKey = access.settings().keyPrefix() + ObjectNames.UPLOADS + "/condition";
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        return createIfAbsent(key, true, putting(key, content));
    }

    @Override
    public void putEmpty(String key) throws IOException {
        send(putting(key, Bytes.EMPTY), false);
    }

    /** A request that creates an object. It takes further headers, and returns the version's id if there is one. */
    private interface Creation extends Function<AwsRequestOverrideConfiguration, String> {}

    private Creation putting(String key, Bytes content) {
        var request = PutObjectRequest.builder().bucket(bucket).key(key).contentMD5(Body.md5Text(content));
        return headers -> client.putObject(
                        request.overrideConfiguration(headers).build(), body(content))
                .versionId();
    }

    private static RequestBody body(Bytes bytes) {
        return RequestBody.fromContentProvider(() -> Body.stream(bytes), bytes.length(), "application/octet-stream");
    }

    /**
     * Of several writers, the oldest version wins, or else the condition decides, or else they take turns. The trial
     * tells only of objects that are sent whole: Ceph obeys the condition for those, and not for one in parts.
     */
    private boolean createIfAbsent(String key, boolean whole, Creation creation) throws IOException {
        if (versions.mode() == Mode.VERSIONED || (whole && support() == Support.OBEYS)) return create(key, creation);
        return claims.create(key, () -> create(key, creation));
    }

    /** Tries to create one object twice. It stays, so that the next writer needs a single request. */
    private Support support() throws IOException {
        for (int attempt = 1; support == null; attempt++) {
            try {
                send(putting(probeKey, Bytes.EMPTY), true);
                if (attempt == 2) support = Support.IGNORES;
            } catch (HttpError e) {
                if (!isTaken(e) && !isUnsupported(e)) throw e;
                support = isTaken(e) ? Support.OBEYS : Support.REJECTS;
            }
        }
        return Check.present(support);
    }

    /** Looks first, because a delete marker satisfies the condition. */
    private boolean create(String key, Creation creation) throws IOException {
        if (exists(key)) return false;
        boolean conditional = support != Support.REJECTS;
        String version;
        try {
            version = send(creation, conditional);
        } catch (HttpError e) {
            // Without its upload, an attempt may have succeeded whose response was lost.
            if (isTaken(e) || (e.is("NoSuchUpload") && exists(key))) return false;
            if (!conditional || !isUnsupported(e)) throw e;
            support = Support.REJECTS;
            return createIfAbsent(key, false, creation);
        }
        if (!versions.isCovering(key, version)) return true;
        deleteVersion(key, version);
        return false;
    }

    private @Nullable String send(Creation creation, boolean conditional) throws IOException {
        String version = retries.run(() -> creation.apply(conditional ? condition : customerKey));
        versions.created(version);
        return version;
    }

    private static boolean isTaken(HttpError refusal) {
        return refusal.is(412) || refusal.is("FileAlreadyExists") || isRetained(refusal);
    }

    /** The codes of Alibaba and of Cloudflare's R2, which lock names and not versions. */
    private static boolean isRetained(HttpError refusal) {
        return refusal.is("FileImmutable") || refusal.is("ObjectLockedByBucketPolicy");
    }

    static boolean isUnsupported(HttpError refusal) {
        return refusal.is(501) || refusal.is("NotImplemented");
    }

    /** The SDK reads any XML document as an empty listing. */
    static IOException notAListing() {
        return new IOException("the response is not an S3 listing; check the endpoint and s3ForcePathStyle");
    }

    private boolean exists(String key) throws IOException {
        if (versions.mode() == Mode.VERSIONED) return versions.oldest(key).isPresent();
        try {
            return retries.run(() -> isFound(key));
        } catch (HttpError e) {
            if (e.is(403)) return isListed(key);
            throw e;
        }
    }

    private boolean isFound(String key) throws IOException {
        try {
            head(key, null);
            return true;
        } catch (S3Exception e) {
            if (e.statusCode() != 404) throw e;
            Optional<String> marker = e.awsErrorDetails().sdkHttpResponse().firstMatchingHeader("x-amz-delete-marker");
            if (versions.mode() != Mode.HIDDEN || !marker.orElse("").equals("true")) return false;
        }
        throw new IOException("a deleted version of it remains, which a restore would read in its place: allow"
                + " s3:GetBucketVersioning and s3:ListBucketVersions, or use a new prefix");
    }

    private HeadObjectResponse head(String key, @Nullable String version) {
        return client.headObject(
                request -> request.bucket(bucket).key(key).versionId(version).overrideConfiguration(customerKey));
    }

    /** Under a policy that is limited to a prefix, some stores deny a request for an absent key. A listing tells. */
    private boolean isListed(String key) throws IOException {
        return list(key, null).stream().anyMatch(object -> object.name().equals(key));
    }

    @Override
    public Upload begin(String key) throws IOException {
        String id = retries.run(() -> client.createMultipartUpload(
                        request -> request.bucket(bucket).key(key).overrideConfiguration(customerKey)))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        return new Upload() {
            @Override
            public void add(Bytes part) throws IOException {
                int number = parts.size() + 1;
                var stored = retries.run(() -> client.uploadPart(
                        request -> request.bucket(bucket)
                                .key(key)
                                .uploadId(id)
                                .partNumber(number)
                                .contentMD5(Body.md5Text(part))
                                .overrideConfiguration(customerKey),
                        body(part)));
                parts.add(CompletedPart.builder()
                        .partNumber(number)
                        .eTag(stored.eTag())
                        .build());
            }

            @Override
            public boolean complete(Bytes last) throws IOException {
                add(last);
                Creation completion = headers -> client.completeMultipartUpload(request -> request.bucket(bucket)
                                .key(key)
                                .uploadId(id)
                                .multipartUpload(upload -> upload.parts(parts))
                                .overrideConfiguration(headers))
                        .versionId();
                return createIfAbsent(key, false, completion);
            }

            @Override
            public void abort() throws IOException {
                retries.unless(
                        404,
                        () -> client.abortMultipartUpload(
                                request -> request.bucket(bucket).key(key).uploadId(id)));
            }
        };
    }

    @Override
    public Optional<Download> get(String key, @Nullable String range) throws IOException {
        String version =
                versions.mode() == Mode.VERSIONED ? versions.oldest(key).orElse(null) : null;
        try {
            return retries.unless(S3Bucket::isMissing, () -> download(key, version, range));
        } catch (HttpError e) {
            if (e.is("AccessDenied") && !isListed(key)) return Optional.empty();
            throw e;
        }
    }

    private Download download(String key, @Nullable String version, @Nullable String range) {
        var in = client.getObject(request ->
                request.bucket(bucket).key(key).versionId(version).range(range).overrideConfiguration(customerKey));
        versions.seen(in.response().versionId());
        return new Download(in, in.response().eTag());
    }

    private static boolean isMissing(HttpError refusal) {
        return refusal.is("NoSuchKey") || refusal.is("NoSuchVersion");
    }

    @Override
    public List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        if (versions.mode() == Mode.VERSIONED) return versions.list(prefix, after);
        return Pages.<String, StoredObject>readAll((token, found) -> {
            var page = retries.run(() -> client.listObjectsV2(request ->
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
    }

    @Override
    public boolean delete(String key) throws IOException {
        if (versions.mode() == Mode.PLAIN || versions.mode() == Mode.HIDDEN) return deleteVersion(key, null);
        for (String version : versions.toDelete(key)) {
            if (!deleteVersion(key, version)) return false;
        }
        return true;
    }

    private boolean deleteVersion(String key, @Nullable String version) throws IOException {
        try {
            retries.unless(S3Bucket::isMissing, deletion(key, version));
            return true;
        } catch (HttpError e) {
            if (isRetained(e)) return false;
            if (version != null && !e.isTransient() && (isLocked(key, version) || mayDeleteVersions(key))) return false;
            throw e;
        }
    }

    private Retries.Call<?> deletion(String key, @Nullable String version) {
        return () ->
                client.deleteObject(request -> request.bucket(bucket).key(key).versionId(version));
    }

    /** Tells a lock from a missing right by deleting a version that does not exist, which nothing can lock. */
    private boolean mayDeleteVersions(String key) throws IOException {
        if (versions.toDelete(key).contains(Versions.UNNUMBERED)) return false;
        retries.unless(S3Bucket::isMissing, deletion(key, Versions.UNNUMBERED));
        return true;
    }

    @Override
    public List<String> limits() {
        return versions.limits();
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
