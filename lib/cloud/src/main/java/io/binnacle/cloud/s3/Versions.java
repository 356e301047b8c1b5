package io.binnacle.cloud.s3;

import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/**
 * The objects of a versioned bucket. Object lock protects versions, not names: anyone who can write may still cover an
 * object with another version or a delete marker. So an object is its oldest version. Thread-safe.
 */
final class Versions {
    /** The id of a version that was written while versioning was off. */
    static final String UNNUMBERED = "null";

    /** A version of an object, or a delete marker, which has no object. */
    private record Version(String key, String id, @Nullable StoredObject object) {}

    /** What is known about the bucket. */
    enum Mode {
        /** Each write adds a version. */
        VERSIONED,
        /** Read like a plain bucket, but a plain deletion would leave old versions and a marker. */
        SUSPENDED,
        PLAIN,
        /** The credentials may neither ask about versioning nor list versions. */
        HIDDEN
    }

    private final S3Client client;
    private final Retries retries;
    private final CloudSettings settings;
    private final String bucket;
    private final AtomicBoolean versionSeen = new AtomicBoolean();
    private volatile @Nullable Mode mode;

    Versions(S3Client client, Retries retries, CloudSettings settings) {
        this.client = client;
        this.retries = retries;
        this.settings = settings;
        this.bucket = settings.container();
    }

    /** Takes the version id of a new object, which may show that versioning has been suspended or resumed. */
    void created(@Nullable String version) {
        seen(version);
        if (mode == (isReal(version) ? Mode.SUSPENDED : Mode.VERSIONED)) mode = null;
    }

    /** Takes the version id of any object. The first real one is a reason to ask about the bucket again. */
    void seen(@Nullable String version) {
        if (isReal(version) && !versionSeen.getAndSet(true) && mode == Mode.PLAIN) mode = null;
    }

    /** Whether a new version lies on top of another writer's. Ceph ignores conditions where it keeps versions. */
    boolean isCovering(String key, @Nullable String version) throws IOException {
        return isReal(version)
                && mode() == Mode.VERSIONED
                && oldest(key).filter(id -> !id.equals(version)).isPresent();
    }

    List<String> limits() {
        if (mode != Mode.HIDDEN || !versionSeen.get()) return List.of();
        return List.of("the bucket keeps versions that these credentials cannot list, so pruning with them frees no"
                + " space: allow s3:GetBucketVersioning, s3:ListBucketVersions and s3:DeleteObjectVersion");
    }

    private static boolean isReal(@Nullable String version) {
        return version != null && !version.isEmpty() && !version.equals(UNNUMBERED);
    }

    Mode mode() throws IOException {
        Mode known = mode;
        if (known == null) {
            known = ask();
            mode = known;
        }
        return known;
    }

    private Mode ask() throws IOException {
        try {
            var status = retries.run(() -> client.getBucketVersioning(request -> request.bucket(bucket)))
                    .status();
            if (status == BucketVersioningStatus.SUSPENDED) return Mode.SUSPENDED;
            return status == BucketVersioningStatus.ENABLED ? Mode.VERSIONED : Mode.PLAIN;
        } catch (HttpError e) {
            if (e.is("AccessDenied")) return infer();
            if (e.is(405) || S3Bucket.isUnsupported(e)) return Mode.PLAIN;
            throw e;
        }
    }

    /** Without the right to ask, the objects show whether they have versions. */
    private Mode infer() throws IOException {
        var page = retries.unless(
                refusal -> refusal.is(403) || refusal.is(405) || S3Bucket.isUnsupported(refusal),
                () -> client.listObjectVersions(
                        request -> request.bucket(bucket).prefix(settings.keyPrefix())));
        if (page.isEmpty()) {
            settings.environment()
                    .warnings()
                    .accept("cannot tell whether bucket " + bucket + " keeps versions; if it does,"
                            + " deleting frees no space: allow s3:GetBucketVersioning and s3:ListBucketVersions");
            return Mode.HIDDEN;
        }
        boolean versioned = page.get().versions().stream().anyMatch(version -> isReal(version.versionId()));
        return versioned ? Mode.VERSIONED : Mode.PLAIN;
    }

    /** Tags cost a request each, so they are read only where there is a delete marker too. */
    List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        Set<String> marked = new HashSet<>();
        Map<String, Version> oldest = new HashMap<>();
        for (Version version : newestFirst(prefix, after)) {
            if (version.object == null) marked.add(version.key);
            else oldest.put(version.key, version);
        }
        List<StoredObject> found = new ArrayList<>();
        for (Version version : oldest.values()) {
            if (!marked.contains(version.key) || !isExcluded(version.key, version.id)) found.add(version.object);
        }
        return found;
    }

    private boolean isExcluded(String key, String version) throws IOException {
        var tags = retries.run(() -> client.getObjectTagging(
                request -> request.bucket(bucket).key(key).versionId(version)));
        return tags.tagSet().stream().anyMatch(tag -> Bucket.isExcluded(Map.of(tag.key(), tag.value())));
    }

    Optional<String> oldest(String key) throws IOException {
        return newestFirst(key, null).reversed().stream()
                .filter(version -> version.key.equals(key) && version.object != null)
                .map(Version::id)
                .findFirst();
    }

    /** All versions and markers, in an order of deletion that can stop anywhere without uncovering other content. */
    List<String> toDelete(String key) throws IOException {
        return newestFirst(key, null).stream()
                .filter(version -> version.key.equals(key))
                .sorted(Comparator.comparing(version -> version.object == null))
                .map(Version::id)
                .toList();
    }

    private List<Version> newestFirst(String prefix, @Nullable String after) throws IOException {
        var first = ListObjectVersionsRequest.builder()
                .bucket(bucket)
                .prefix(prefix)
                .keyMarker(after)
                .build();
        return Pages.<ListObjectVersionsRequest, Version>readAll((next, found) -> {
            var page = retries.run(() -> client.listObjectVersions(next == null ? first : next));
            if (page.isTruncated() == null) throw S3Bucket.notAListing();
            for (ObjectVersion version : page.versions()) {
                var object = new StoredObject(version.key(), version.size(), version.lastModified());
                found.add(new Version(version.key(), version.versionId(), object));
            }
            page.deleteMarkers().forEach(marker -> found.add(new Version(marker.key(), marker.versionId(), null)));
            if (!page.isTruncated()) return null;
            return first.toBuilder()
                    .keyMarker(page.nextKeyMarker())
                    .versionIdMarker(page.nextVersionIdMarker())
                    .build();
        });
    }
}
