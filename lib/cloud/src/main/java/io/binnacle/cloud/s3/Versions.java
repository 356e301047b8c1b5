package io.binnacle.cloud.s3;

import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/**
 * The objects of a versioned bucket. Object lock protects versions, not names: anyone who can write may still cover an
 * object with another version or a delete marker. So an object is its oldest version. Thread-safe.
 */
final class Versions {
    /** What is stored under one key. */
    private static final class History {
        private final List<String> versionsNewestFirst = new ArrayList<>(1);
        private final List<String> markers = new ArrayList<>();
        private @Nullable StoredObject oldest;
    }

    private final S3Client client;
    private final Retries retries;
    private final String bucket;
    private volatile @Nullable Boolean enabled;

    Versions(S3Client client, Retries retries, String bucket) {
        this.client = client;
        this.retries = retries;
        this.bucket = bucket;
    }

    /** False also if the store has no versioning, or the credentials may not ask about it. */
    boolean areEnabled() throws IOException {
        Boolean known = enabled;
        if (known != null) return known;
        boolean found = retries.unless(
                        refusal -> refusal.is("AccessDenied") || refusal.is(405) || S3Bucket.isUnsupported(refusal),
                        () -> client.getBucketVersioning(request -> request.bucket(bucket))
                                        .status()
                                == BucketVersioningStatus.ENABLED)
                .orElse(false);
        enabled = found;
        return found;
    }

    /** Tags cost a request each, so they are read only where there is a delete marker too. */
    List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        for (History history : histories(prefix, after).values()) {
            StoredObject object = history.oldest;
            if (object == null) continue;
            if (history.markers.isEmpty() || !isExcluded(object.name(), history.versionsNewestFirst.getLast())) {
                found.add(object);
            }
        }
        return found;
    }

    private boolean isExcluded(String key, String version) throws IOException {
        return retries
                .run(() -> client.getObjectTagging(
                        request -> request.bucket(bucket).key(key).versionId(version)))
                .tagSet()
                .stream()
                .anyMatch(tag -> Bucket.isExcluded(Map.of(tag.key(), tag.value())));
    }

    Optional<String> oldest(String key) throws IOException {
        return history(key).versionsNewestFirst.reversed().stream().findFirst();
    }

    /** All versions and markers, in an order of deletion that can stop anywhere without uncovering other content. */
    List<String> toDelete(String key) throws IOException {
        History history = history(key);
        return Stream.concat(history.versionsNewestFirst.stream(), history.markers.stream())
                .toList();
    }

    private History history(String key) throws IOException {
        return histories(key, null).getOrDefault(key, new History());
    }

    private Map<String, History> histories(String prefix, @Nullable String after) throws IOException {
        Map<String, History> found = new HashMap<>();
        var first = ListObjectVersionsRequest.builder()
                .bucket(bucket)
                .prefix(prefix)
                .keyMarker(after)
                .build();
        Pages.<ListObjectVersionsRequest>readAll(next -> {
            ListObjectVersionsResponse page = retries.run(() -> client.listObjectVersions(next == null ? first : next));
            if (page.isTruncated() == null) throw S3Bucket.notAListing();
            for (ObjectVersion version : page.versions()) {
                History history = found.computeIfAbsent(version.key(), _ -> new History());
                history.versionsNewestFirst.add(version.versionId());
                history.oldest = new StoredObject(version.key(), version.size(), version.lastModified());
            }
            for (DeleteMarkerEntry marker : page.deleteMarkers()) {
                found.computeIfAbsent(marker.key(), _ -> new History()).markers.add(marker.versionId());
            }
            if (!page.isTruncated()) return null;
            return first.toBuilder()
                    .keyMarker(page.nextKeyMarker())
                    .versionIdMarker(page.nextVersionIdMarker())
                    .build();
        });
        return found;
    }
}
